using Approvals.Application.Creation;
using Approvals.Application.Gateway;
using Approvals.Application.NamedPolicies;
using Approvals.Domain;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Channels.GitHub;

/// <summary>Creates the approval request for a deployment under its current policy.</summary>
public sealed class DeploymentAdmission(RunStarters starters, CreateApprovalHandler handler, NamedPolicyService policies)
{
    public static Caller CallerOf(Principal requester) => new(requester, [], Roles.Requester);

    /// <summary>The policy version that applies to this requester; null if there is none.</summary>
    public async Task<PolicyReference?> PolicyOfAsync(Principal requester) => (await policies.CurrentAsync()).MostExactFor(CallerOf(requester))?.Reference;

    /// <param name="accounts">The accounts that started the deployment. None of them may vote, and the first user among them is the initiator.</param>
    /// <param name="keyOf">The idempotency key for a request under a policy version. The same key returns the same request.</param>
    public async Task<CommandResult> CreateAsync(
        GitHubDeployment deployment, IEnumerable<WorkflowRun.Account> accounts, Func<PolicyReference?, IdempotencyKey> keyOf, CancellationToken cancellationToken)
    {
        if (deployment.Requester is not { } requester)
            return new CommandResult(null, new Refusal(RefusalCode.InvalidRequest, "The environment name is too long or contains invisible characters."), Changed: false);
        var caller = CallerOf(requester);
        var policy = (await policies.CurrentAsync()).MostExactFor(caller);
        var users = starters.Of(accounts);
        var draft = new CreateApprovalRequest
        {
            Title = $"Deploy {deployment.Repository} to {deployment.Environment}",
            Context = deployment.ToContext(),
            WorkflowId = deployment.Repository,
            JobId = deployment.Environment,
            Link = deployment.Run ?? deployment.Commit,
            Policy = policy?.Name,
            Initiator = users is [var first, ..] ? first.Text : null,
            AlsoStartedBy = [.. users.Skip(1).Select(user => user.Text)],
            Highlights = policy?.Document.Highlights is null ? HighlightsOf(deployment) : null,
        };
        return await handler.HandleAsync(new CreateApprovalCommand(caller, draft) { KeyForPolicy = keyOf }, cancellationToken);
    }

    private static List<HighlightSpec> HighlightsOf(GitHubDeployment deployment) =>
    [
        .. new (string Path, string Label, string Kind, string? Value)[]
        {
            deployment.IsDescribedByCommit ? ("/change", "Change", "text", deployment.Change) : ("/runTitle", "Run title", "text", deployment.RunTitle),
            deployment.Workflow is null ? ("/workflowFile", "Workflow", "text", deployment.WorkflowFile) : ("/workflow", "Workflow", "text", deployment.Workflow),
            ("/event", "Event", "text", deployment.Event),
            ("/commit", "Commit", "link", deployment.Commit),
            ("/pullRequest", "Pull request", "link", deployment.PullRequest),
            ("/branch", "Branch", "text", deployment.Branch),
            ("/run", "Run", "link", deployment.Run),
            ("/startedBy", "Started by", "text", deployment.StartedBy),
        }.Where(fact => fact.Value is not null).Select(fact => new HighlightSpec { Path = fact.Path, Label = fact.Label, Kind = fact.Kind }),
    ];
}
