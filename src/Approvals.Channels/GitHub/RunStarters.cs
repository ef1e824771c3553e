using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.People;
using Approvals.Domain.Principals;

namespace Approvals.Channels.GitHub;

/// <summary>Knows the people who start runs by the names with which they sign in here.</summary>
public sealed class RunStarters(GitHubOptions options, PersonDirectory people)
{
    /// <summary>Null for a program, and for a name that nobody can have here.</summary>
    public Principal? Of(WorkflowRun.Account? starter) =>
        starter is { Type: null or "User" } && Principal.TryParse("user:" + options.Initiator.Replace(GitHubOptions.Login, starter.Login, StringComparison.Ordinal), out var person) ? person : null;

    /// <summary>True if whoever started this run has approved, by a vote, an override or an allowance, so that it is no approval of somebody else.</summary>
    public async Task<bool> HaveApprovedAsync(Approval.Decided approval, WorkflowRun run, CancellationToken cancellationToken)
    {
        if (approval.Request.AllowSelfApproval || Of(run.TriggeringActor) is not { } starter)
            return false;
        return approval.MayBeApprovedBy(starter, await people.FindAsync(starter, cancellationToken));
    }
}
