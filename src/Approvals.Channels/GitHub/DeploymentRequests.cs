using System.Text.Json;
using Approvals.Application.Commands;
using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.GitHub;

/// <summary>
/// Asks people about deployments that wait at GitHub: once for each commit and environment, so that later jobs join. Every step can be repeated, because GitHub
/// delivers some events twice, and some only when the service fetches them.
/// </summary>
public sealed class DeploymentRequests(
    GitHubApi github, RunStarters starters, DeploymentAnswers answers, AdmissionService admissions, ApprovalCommandService approvals, NamedPolicyService policies, IApprovalReader reader,
    IJournal journal, PublicLinks links, ILogger<DeploymentRequests> log)
{
    private const string RunsEnded = "The workflow run has ended.";

    /// <summary>More requests for one repository are not looked at when a run ends; they end by their deadline.</summary>
    private const int MostPending = 200;

    private static readonly Caller Reader = new(Principal.Service("github"), [], Roles.Auditor);

    /// <summary>Carries out what an event asks for.</summary>
    /// <param name="name">The header <c>X-GitHub-Event</c>.</param>
    /// <returns>Why people were not asked; null if the event needs nothing more.</returns>
    /// <exception cref="JsonException">The body is not what GitHub documents.</exception>
    /// <exception cref="GitHubException">GitHub did not answer what the request needs.</exception>
    /// <exception cref="JournalUnavailableException">The database did not answer.</exception>
    public async Task<Refusal?> TakeAsync(string? name, ReadOnlyMemory<byte> body, CancellationToken cancellationToken)
    {
        switch (GitHubEvent.Read(name, body.Span, github.Root))
        {
            case GitHubEvent.RuleRequested rule:
                return await AskForRunAsync(rule, cancellationToken);
            case GitHubEvent.DeploymentCreated created:
                return await AskForDeploymentAsync(created, cancellationToken);
            case GitHubEvent.RunEnded ended:
                await WithdrawAsync(ended, cancellationToken);
                return null;
            default:
                return null;
        }
    }

    /// <summary>Lets a run that waits for an environment go on if people have approved that, and otherwise asks them.</summary>
    /// <inheritdoc cref="TakeAsync"/>
    public async Task<Refusal?> AskForRunAsync(GitHubEvent.RuleRequested rule, CancellationToken cancellationToken)
    {
        if (await github.FindRunAsync(rule.Repository, rule.Run, cancellationToken) is not { HasEnded: false } run)
            return null;
        var deployment = GitHubDeployment.Of(run, rule.Repository, rule.Environment);
        for (var question = 1; ; question++)
        {
            var result = await AskAsync(deployment, run.TriggeringActor, NameOf(run, question), cancellationToken);
            if (result.Refusal is { Code: RefusalCode.Expired } || result is { Changed: false, Approval: Approval.Decided decided } && await IsForOthersAsync(decided, question, run, cancellationToken))
            {
                // Because an event may come again long after its run got an answer, we ask further only for a run that waits.
                if (!await github.IsWaitingAsync(rule.Repository, run.Id, rule.Environment, cancellationToken))
                    return null;
                continue;
            }

            if (result.Approval is not { } approval)
                return result.Refusal;
            if (!result.Changed)
                return await JoinAsync(approval, deployment, run.Id, cancellationToken);
            await TellAsync(approval, deployment, run.Id, cancellationToken);
            return null;
        }
    }

    /// <summary>
    /// True if a run needs a decision of its own. An approval does not hold for a run of somebody who gave it, and for none once a later question was decided against
    /// the deployment. Such a decision holds for the run that asked, but not for one that somebody started after it.
    /// </summary>
    private async Task<bool> IsForOthersAsync(Approval.Decided approval, int question, WorkflowRun run, CancellationToken cancellationToken) => approval.Decision.Outcome == Outcome.Approved
        ? await starters.HaveApprovedAsync(approval, run, cancellationToken) || await IsRejectedLaterAsync(approval.Request.Requester, question, run, cancellationToken)
        : !IsAgainst(approval) || approval.Decision.At < run.RunStartedAt;

    /// <summary>True if a question after this one, about the same commit and environment, was decided against the deployment.</summary>
    private async Task<bool> IsRejectedLaterAsync(Principal requester, int question, WorkflowRun run, CancellationToken cancellationToken)
    {
        for (var later = question + 1; await journal.FindByKeyAsync(requester.Text, KeyOf(NameOf(run, later)).Text, cancellationToken) is { } asked; later++)
        {
            if (await reader.FindAsync(asked.Id, cancellationToken) is Approval.Decided decided && IsAgainst(decided))
                return true;
        }

        return false;
    }

    /// <summary>False for an approval, and for a request that only ended with its runs.</summary>
    private static bool IsAgainst(Approval.Decided approval) => approval.Decision.Outcome != Outcome.Approved && !approval.Decision.By.Contains(approval.Request.Requester);

    /// <summary>
    /// Lets a run wait for an approval that another one has asked for. What tells so is a comment, because it is kept with the approval, and because whoever decides
    /// has to know of it.
    /// </summary>
    private async Task<Refusal?> JoinAsync(Approval approval, GitHubDeployment deployment, long run, CancellationToken cancellationToken)
    {
        if (approval is Approval.Pending && !GitHubDeployment.RunsOf(approval).Contains(run))
        {
            var text = $"Another run waits for this too: {deployment.Run}";
            var command = new ApprovalCommand.AddComment(CallerOf(approval.Request.Requester), text) { Key = KeyOf($"run-{run}") };
            var result = await approvals.SendAsync(approval.Id, command, cancellationToken);
            if (result.Refusal is { } refusal)
                return refusal;
            // The decision may have come before the comment, and was then told to the other runs only.
            approval = result.Approval!;
        }

        if (approval is Approval.Decided decided)
            await answers.AnswerRunAsync(decided, deployment, run, cancellationToken);
        return null;
    }

    /// <summary>Says at GitHub where people decide. A deployment does not depend on it.</summary>
    private async Task TellAsync(Approval approval, GitHubDeployment deployment, long run, CancellationToken cancellationToken)
    {
        if (approval is not Approval.Pending || links.Approval(approval.Id) is not { } page)
            return;
        try
        {
            await github.ReviewAsync(deployment.Repository, run, new DeploymentReview(deployment.Environment, null, $"Waits for approval: {page}"), cancellationToken);
        }
        catch (Exception untold) when (untold is GitHubException or HttpRequestException)
        {
            log.LogWarning("Could not post the link to approval {ApprovalId} at GitHub: {Reason}", approval.Id, untold.Message);
        }
    }

    private async Task<Refusal?> AskForDeploymentAsync(GitHubEvent.DeploymentCreated created, CancellationToken cancellationToken)
    {
        // The run is what the creator says, so it counts only if it is one of this commit.
        var run = created.Run is { } id && await github.FindRunAsync(created.Repository, id, cancellationToken) is { } found && found.HeadSha == created.Commit ? found : null;
        var deployment = run is null
            ? new GitHubDeployment(created.Repository, created.Environment, $"{created.Page}/commit/{created.Commit}", created.Commit)
            : GitHubDeployment.Of(run, created.Repository, created.Environment);
        var starter = created.Creator is { } person ? new WorkflowRun.Account(person, null) : run?.TriggeringActor;
        var asked = deployment with { Deployment = created.Deployment, Workflow = created.Workflow, WorkflowBranch = created.Branch, StartedBy = starter?.Login };
        return (await AskAsync(asked, starter, $"deployment-{created.Deployment}", cancellationToken)).Refusal is { Code: not RefusalCode.Expired } refusal ? refusal : null;
    }

    /// <summary>Withdraws the requests for which no run waits any more.</summary>
    private async Task WithdrawAsync(GitHubEvent.RunEnded ended, CancellationToken cancellationToken)
    {
        var filter = new PendingFilter { WorkflowId = ended.Repository, Sort = PendingSort.Created, Limit = MostPending };
        foreach (var listed in (await reader.PendingAsync(Reader, filter, cancellationToken)).Items.Where(approval => GitHubDeployment.RepositoryOf(approval.Request.Requester) is not null))
        {
            if (await reader.FindAsync(listed.Id, cancellationToken) is not Approval.Pending approval || GitHubDeployment.Of(approval) is not { Workflow: null })
                continue;
            var runs = GitHubDeployment.RunsOf(approval);
            if (runs.Contains(ended.Run) && !await AnyWaitsAsync(ended.Repository, runs, cancellationToken))
                await approvals.SendAsync(approval.Id, new ApprovalCommand.Cancel(CallerOf(approval.Request.Requester), RunsEnded), cancellationToken);
        }
    }

    private async Task<bool> AnyWaitsAsync(string repository, IEnumerable<long> runs, CancellationToken cancellationToken)
    {
        foreach (var run in runs)
        {
            // Also the run that has ended, because somebody may have started it again.
            if (await github.FindRunAsync(repository, run, cancellationToken) is { HasEnded: false })
                return true;
        }

        return false;
    }

    /// <param name="key">The same key finds the same request.</param>
    private async Task<CommandResult> AskAsync(GitHubDeployment deployment, WorkflowRun.Account? starter, string key, CancellationToken cancellationToken)
    {
        if (deployment.Requester is not { } requester)
            return new CommandResult(null, new Refusal(RefusalCode.InvalidRequest, "The name of the environment is too long, or has characters that people cannot see."), Changed: false);
        var caller = CallerOf(requester);
        var policy = (await policies.CurrentAsync()).MostExactFor(caller);
        var draft = new CreateApprovalRequest
        {
            Title = $"Deploy {deployment.Repository} to {deployment.Environment}",
            Context = deployment.ToContext(),
            WorkflowId = deployment.Repository,
            JobId = deployment.Environment,
            Link = deployment.Run ?? deployment.Commit,
            Policy = policy?.Name,
            Initiator = starters.Of(starter)?.Text,
            Highlights = policy?.Document.Highlights is null ? HighlightsOf(deployment) : null,
        };
        return await admissions.CreateAsync(
            caller, draft, admission => approvals.CreateAsync(caller, admission, KeyOf(key), untilCollected: false, traceParent: null, cancellationToken), cancellationToken);
    }

    private static List<HighlightSpec> HighlightsOf(GitHubDeployment deployment) =>
    [
        .. new (string Path, string Label, string Kind, string? Value)[]
        {
            ("/change", "Change", "text", deployment.Change),
            ("/commit", "Commit", "link", deployment.Commit),
            ("/pullRequest", "Pull request", "link", deployment.PullRequest),
            ("/branch", "Branch", "text", deployment.Branch),
            ("/run", "Run", "link", deployment.Run),
            ("/startedBy", "Started by", "text", deployment.StartedBy),
        }.Where(fact => fact.Value is not null).Select(fact => new HighlightSpec { Path = fact.Path, Label = fact.Label, Kind = fact.Kind }),
    ];

    private static Caller CallerOf(Principal requester) => new(requester, [], Roles.Requester);

    /// <param name="question">Counts the questions about the commit of the run, from 1.</param>
    private static string NameOf(WorkflowRun run, int question) => $"{run.HeadSha}-{question}";

    private static IdempotencyKey KeyOf(string text) => new("github-" + text, "github-" + text, "");
}
