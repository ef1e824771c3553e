using Approvals.Common.Text;
using Approvals.Domain.Requests;
using Approvals.Domain.Starting;

namespace Approvals.Facts.Notices;

/// <summary>Says how the commit of a deployment has fared in the service's other environments.</summary>
public static class EnvironmentNotices
{
    /// <summary>Without a commit, nothing shows that a request goes back, so the lack of that warning must not reassure anyone.</summary>
    public static RequestNotice WithoutCommit { get; } = new("This request names no commit")
    {
        Detail = ", so its changes are unknown, and it may be older than what is live.",
        IsWarning = false,
    };

    public static IReadOnlyList<RequestNotice> Of(Deployment deployment, CommitRuns runs)
    {
        var others = runs.Environments.Where(environment => environment != deployment.Environment).ToList();
        var notices = others.Select(runs.DecidingRunIn).OfType<GroupRun>().Select(NoticeOf).ToList();
        var unreached = others.FindAll(environment => runs.DecidingRunIn(environment) is null);
        if (unreached.Count > 0)
            notices.Add(new RequestNotice($"This commit has not run in {string.Join(" or ", unreached)}") { IsWarning = false });
        return notices;
    }

    private static RequestNotice NoticeOf(GroupRun run)
    {
        var outcome = CommitRuns.OutcomeOf(run);
        var there = run.Approval!.Request.Deployment!;
        var wasRolledBack = outcome == CommitOutcome.Succeeded && run.RolledBackAt is not null;
        var namesInstance = there.Instance is not null && (outcome != CommitOutcome.Succeeded || wasRolledBack);
        var place = namesInstance ? $"{there.Environment} ({NoticeText.Line(there.Instance!, int.MaxValue)})" : there.Environment;
        var uncommitted = run.UncommittedCount ?? 0;
        var (verb, detail) = outcome switch
        {
            CommitOutcome.Succeeded when wasRolledBack => ("succeeded", ", but was then rolled back."),
            CommitOutcome.Succeeded when uncommitted > 0 => ("succeeded", $", but with {Quantity.Of(uncommitted, "uncommitted file")}."),
            CommitOutcome.Succeeded => ("succeeded", "."),
            CommitOutcome.Failed => ("failed", "."),
            CommitOutcome.Running => ("started", " and is still running."),
            _ => ("started", ", but that run reported no result."),
        };
        return new RequestNotice($"This commit {verb} in {place}")
        {
            At = run.At,
            Detail = detail,
            IsWarning = outcome == CommitOutcome.Failed || wasRolledBack || (outcome == CommitOutcome.Succeeded && uncommitted > 0),
        };
    }
}
