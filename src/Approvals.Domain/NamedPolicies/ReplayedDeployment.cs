using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Domain.NamedPolicies;

/// <summary>What a past request would have deployed under a draft policy, and whether its commit had been promoted.</summary>
public static class ReplayedDeployment
{
    /// <summary>The <c>service</c> that the requester sent; null if there was none, or if it was taken from <c>concurrency</c>.</summary>
    public static string? NamedServiceOf(ApprovalRequest past) =>
        past.Deployment is { Instance: null } && ConcurrencyValue.NamesGroup(past.Concurrency) ? null : past.Deployment?.Service;

    /// <returns>Null if the request would be no deployment.</returns>
    public static Deployment? Of(ApprovalRequest past, PolicyDocument draft)
    {
        var sent = new CreateApprovalRequest { Service = NamedServiceOf(past), Concurrency = past.Concurrency };
        return Deployment.Of(sent, draft.Environment) is { } deployment ? deployment with { Commit = past.Commit } : null;
    }

    /// <summary>True if the draft promotes from an environment for which the request has recorded no result.</summary>
    public static bool NeedsRuns(ApprovalRequest past, PolicyDocument draft) =>
        draft.PromoteFrom is not null && past.Promotion?.From != draft.PromoteFrom;

    /// <param name="runs">The runs of the request's commit until today. They are used only if <see cref="NeedsRuns"/> is true.</param>
    internal static Promotion? PromotionOf(Approval past, PolicyDocument draft, CommitRuns runs)
    {
        if (draft.PromoteFrom is not { } from)
            return null;
        if (!NeedsRuns(past.Request, draft))
            return past.Request.Promotion;
        var earlier = runs.Runs.Where(run => HasStartedBefore(run, past))
            .Select(run => WithoutResultAfter(run, past.CreatedAt))
            .Select(run => run.RolledBackAt > past.CreatedAt ? run with { RolledBackAt = null } : run);
        return (runs with { Runs = [.. earlier] }).PromotionOf(from, Of(past.Request, draft), past.Request.HasLocalEdits);
    }

    private static bool HasStartedBefore(GroupRun run, Approval past) =>
        run.Approval!.Id != past.Id && (run.Approval.CollectedAt ?? run.Approval.StartedAt ?? run.At) <= past.CreatedAt;

    private static GroupRun WithoutResultAfter(GroupRun run, DateTimeOffset time) => run.Approval!.Result?.At > time
        ? run with { State = RunState.Running, Approval = run.Approval with { Result = null } }
        : run;
}
