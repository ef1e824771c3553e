using System.Collections.Concurrent;
using Approvals.Client.Starting;

namespace Approvals.Client.Workflows;

/// <summary>Asks the handlers whether granted approvals are still valid, and starts jobs under them.</summary>
/// <param name="askAgain">See <see cref="WorkflowOptions.AskAgain"/>.</param>
internal sealed class ApprovalChecks(
    ApprovalJobs gates, RunJournal journal, ResultReporter reporter, Action<Job, string> report, bool askAgain, CancellationToken stop)
{
    private const int MaxCheckPasses = 3;

    /// <summary>If concurrent checks take longer, the first answer can be outdated when the last arrives.</summary>
    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromSeconds(2);

    /// <summary>The runs of the approval jobs under which this process has started a job.</summary>
    private readonly ConcurrentDictionary<Task<JobResult>, bool> used = new();

    public bool IsUnused(GrantedApproval approval) => !used.ContainsKey(approval.Run);

    public Task<List<ApprovalLapse>> CheckAsync(List<GrantedApproval> approvals) => FindLapsesAsync(approvals, TryCheckAsync);

    /// <summary>Repeats the start of every approval with the run's key.</summary>
    /// <returns>An empty list if the job may start now.</returns>
    public async Task<List<ApprovalLapse>> StartAsync(List<GrantedApproval> approvals, JobUses uses)
    {
        var unused = approvals.FindAll(IsUnused);
        // No approval is used up for a job that has changed, or that another approval stops.
        // Several approvals need two passes, because one can be revoked after its call and before the call for another.
        if (approvals.Exists(approval => approval.Change is not null) || approvals.Count > 1)
        {
            var stopping = await CheckAsync(approvals).ConfigureAwait(false);
            if (stopping.Count > 0)
                return stopping;
        }

        // Of two runs that share their approvals, the run that takes the first takes them all.
        if (unused.Count > 1 && await TryStartAsync(unused[0], uses).ConfigureAwait(false) is { } lapse)
            return [lapse];
        var invalid = await FindLapsesAsync(approvals, approval => TryStartAsync(approval, uses)).ConfigureAwait(false);
        if (invalid.Count > 0)
            return invalid;
        foreach (var approval in unused)
            used[approval.Run] = true;
        return [];
    }

    /// <summary>Waits until a temporary lapse may have ended.</summary>
    /// <param name="waits">The earlier waits of the same job, by approval ID.</param>
    /// <returns>Null unless the wait failed.</returns>
    public Task<JobResult?> WaitAsync(ApprovalLapse lapse, Dictionary<Guid, StartWait> waits)
    {
        var approval = lapse.Approval;
        var id = ApprovalOutput.Of(approval.Result).ApprovalId;
        if (!waits.TryGetValue(id, out var wait))
            wait = waits[id] = HandlerOf(approval).CreateWait(approval.Result, line => report(approval.Job, $"approval {id}: {line}"));
        return HandlerOf(approval).WaitAsync(wait, lapse.Failure.Obstacle!, stop);
    }

    private static async Task<List<ApprovalLapse>> FindLapsesAsync(
        List<GrantedApproval> approvals, Func<GrantedApproval, Task<ApprovalLapse?>> findLapse)
    {
        for (var pass = 1; ; pass++)
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            var checks = await Task.WhenAll(approvals.Select(findLapse)).ConfigureAwait(false);
            var invalid = checks.OfType<ApprovalLapse>().ToList();
            var isFresh = approvals.Count < 2 || TimeProvider.System.GetElapsedTime(startedAt) < MaxCheckAge;
            if (invalid.Count > 0 || isFresh || pass == MaxCheckPasses)
                return invalid;
        }
    }

    private async Task<ApprovalLapse?> TryCheckAsync(GrantedApproval approval)
    {
        // A superseded run must not ask again, because its new request would be the newest of the group.
        var check = approval.Change is null
            ? HandlerOf(approval).CheckAsync(approval.Result, stop)
            : HandlerOf(approval).CheckOrderAsync(approval.Result, journal.Collector, stop);
        var failure = await check.ConfigureAwait(false);
        // A check cannot know that the newer request belongs to the same run. The start does.
        if (failure?.SupersededBy is { } newer && reporter.IsOwn(newer))
            failure = null;
        // An approval of other values is requested again like an expired one. A revocation still stops the job.
        if (failure is null or { ErrorCode: ErrorCodes.Frozen } && approval.Change is not null)
            failure = JobResult.Failure("An approved output or command has changed.") with { ErrorCode = ErrorCodes.Expired };
        return failure is null ? null : LapseOf(approval, failure, approval.Change ?? ApprovalLapse.Expiration);
    }

    private async Task<ApprovalLapse?> TryStartAsync(GrantedApproval approval, JobUses uses)
    {
        var request = await uses.AddAsync(approval).ConfigureAwait(false);
        if (await HandlerOf(approval).StartAsync(approval.Result, journal.Collector, stop).ConfigureAwait(false) is not { } failure)
        {
            request.MarkStarted();
            return null;
        }

        var cause = failure.ErrorCode == ErrorCodes.AlreadyCollected ? "another run has used the approval" : ApprovalLapse.Expiration;
        return LapseOf(approval, failure, cause);
    }

    private ApprovalLapse LapseOf(GrantedApproval approval, JobResult failure, string cause)
    {
        var isRestored = journal.Restored.Succeeded.TryGetValue(approval.Job.Id, out var record)
            && ApprovalOutput.Find(record.ToResult())?.ApprovalId == ApprovalOutput.Of(approval.Result).ApprovalId;
        if (askAgain && isRestored && IsUnused(approval) && failure.ErrorCode == ErrorCodes.Revoked)
            return new ApprovalLapse(approval, failure with { ErrorCode = ErrorCodes.Expired }, "the approval was revoked");
        return new ApprovalLapse(approval, failure, cause);
    }

    private ApprovalJobHandler HandlerOf(GrantedApproval approval) => gates.HandlerOf(approval.Job);
}
