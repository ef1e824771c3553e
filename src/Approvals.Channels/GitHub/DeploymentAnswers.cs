using Approvals.Application.Holds;
using Approvals.Application.Reading;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Starting;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.GitHub;

/// <summary>Tells GitHub what people have decided about a deployment.</summary>
/// <remarks>All methods throw <see cref="GitHubException"/> when GitHub does not take the answer.</remarks>
public sealed class DeploymentAnswers(
    GitHubApi github, IApprovalReader reader, PublicLinks links, DatabaseClock clock, FreezeCache freezes, ILogger<DeploymentAnswers> log)
{
    /// <summary>Lets a run that waits go on, or rejects its deployment. A run that waits no more is left alone.</summary>
    /// <returns>A refusal if a freeze covers the approval. GitHub then gets no answer.</returns>
    public async Task<Refusal?> AnswerRunAsync(
        Approval.Decided approval, GitHubDeployment deployment, long run, CancellationToken cancellationToken)
    {
        approval = await ReadAgainAsync(approval, cancellationToken);
        var verdict = await JudgeAsync(approval, cancellationToken);
        if (verdict is StartVerdict.Wait)
            return verdict.Refusal;
        var counts = verdict is StartVerdict.Go;
        var review = new DeploymentReview(deployment.Environment, counts ? "approved" : "rejected", DecisionText.Comment(approval, counts, links.Approval(approval.Id)));
        try
        {
            await github.ReviewAsync(deployment.Repository, run, review, cancellationToken);
        }
        catch (GitHubException refused) when (refused.IsAboutTheCall)
        {
            // The run has ended, or it has the answer already, because an earlier attempt arrived although we did not hear of it.
            if (await github.IsWaitingAsync(deployment.Repository, run, deployment.Environment, cancellationToken))
                throw;
        }

        return null;
    }

    /// <summary>Starts the workflow that carries out a deployment, or reports that it was rejected.</summary>
    /// <param name="id">The deployment at GitHub.</param>
    /// <param name="workflow">The file of the workflow.</param>
    /// <returns>A refusal if a freeze covers the approval. GitHub then gets no answer.</returns>
    public async Task<Refusal?> AnswerDeploymentAsync(
        Approval.Decided approval, GitHubDeployment deployment, long id, string workflow, CancellationToken cancellationToken)
    {
        // A deployment has no state until this service or its workflow reports one.
        if ((await github.StatesAsync(deployment.Repository, id, cancellationToken)).Count > 0)
            return null;
        approval = await ReadAgainAsync(approval, cancellationToken);
        var verdict = await JudgeAsync(approval, cancellationToken);
        if (verdict is StartVerdict.Wait)
            return verdict.Refusal;
        var counts = verdict is StartVerdict.Go;
        var state = new DeploymentState(counts ? "queued" : "failure", DecisionText.Line(approval, counts), links.Approval(approval.Id));
        if (!counts)
        {
            await github.ReportAsync(deployment.Repository, id, state, cancellationToken);
            return null;
        }

        var inputs = new Dictionary<string, string>(StringComparer.Ordinal) { ["commit"] = deployment.Sha, ["environment"] = deployment.Environment, ["approval"] = approval.Id.ToString() };
        await github.StartWorkflowAsync(deployment.Repository, workflow, new WorkflowStart(deployment.WorkflowBranch!, inputs), cancellationToken);
        try
        {
            await github.ReportAsync(deployment.Repository, id, state, cancellationToken);
        }
        catch (GitHubException unreported)
        {
            // The workflow runs, and a repeat would start it once more.
            log.LogWarning("Approval {ApprovalId} started {Workflow}, but the deployment status could not be set on GitHub: {Reason}", approval.Id, workflow, unreported.Message);
        }

        return null;
    }

    /// <summary>Refuses an approval that a freeze covers. This allows nothing, because each answer to GitHub is judged again.</summary>
    public async Task<Refusal?> CheckFreezesAsync(Approval.Decided approval, CancellationToken cancellationToken)
    {
        var facts = StartFacts.AssumedFor(approval.Under(await freezes.ReadAsync(cancellationToken)));
        return (StartRules.Judge(approval, facts, clock.RequireNow()) as StartVerdict.Wait)?.Refusal;
    }

    /// <summary>Says whether a deployment may start now, by the freezes in the database.</summary>
    /// <param name="approval">A result of <see cref="ReadAgainAsync"/>.</param>
    private async Task<StartVerdict> JudgeAsync(Approval.Decided approval, CancellationToken cancellationToken) =>
        StartRules.Judge(approval, StartFacts.LoadedWith(approval, await freezes.ReadAsync(cancellationToken)), clock.RequireNow());

    /// <summary>The approval may have been revoked during the calls to GitHub that came before.</summary>
    private async Task<Approval.Decided> ReadAgainAsync(Approval.Decided approval, CancellationToken cancellationToken) =>
        await reader.FindAsync(approval.Id, cancellationToken) as Approval.Decided
        ?? throw new InvalidOperationException($"The decision on approval {approval.Id} is no longer stored.");
}
