using Approvals.Application.People;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Channels.GitHub;

/// <summary>Maps the GitHub accounts that start runs to users of this server.</summary>
public sealed class RunStarters(GitHubOptions options, PersonDirectory people)
{
    /// <summary>The users behind these accounts, in order and without duplicates. Bots and invalid user names are skipped.</summary>
    public IReadOnlyList<Principal> Of(IEnumerable<WorkflowRun.Account> accounts) => [.. accounts.Select(UserOf).OfType<Principal>().Distinct()];

    /// <summary>True if a user who started or re-ran the run gave the approval, by a vote, an override or an allowance.</summary>
    public async Task<bool> HaveApprovedAsync(Approval.Decided approval, WorkflowRun run, CancellationToken cancellationToken)
    {
        if (approval.Request.AllowSelfApproval)
            return false;
        foreach (var starter in Of(AccountsOf(run)))
        {
            if (approval.MayBeApprovedBy(Participant.Of(starter, await people.FindAsync(starter, cancellationToken))))
                return true;
        }

        return false;
    }

    /// <summary>The accounts that started the latest attempt and the first attempt.</summary>
    public static IEnumerable<WorkflowRun.Account> AccountsOf(WorkflowRun? run) => new[] { run?.TriggeringActor, run?.Actor }.OfType<WorkflowRun.Account>();

    private Principal? UserOf(WorkflowRun.Account account) =>
        options.Users.GetValueOrDefault(account.Login)
        ?? (account.Type is null or "User" && Principal.TryParse("user:" + options.Initiator.Replace(GitHubOptions.Login, account.Login, StringComparison.Ordinal), out var user) ? user : null);
}
