using System.Collections.Concurrent;

namespace Approvals.Client.Workflows;

/// <summary>Asks the handlers whether granted approvals are still valid, and collects them for the run.</summary>
internal sealed class ApprovalChecks(
    IReadOnlyDictionary<string, IJobHandler> handlers, RunJournal journal, Action<Job, string> report, CancellationToken stop)
{
    private const int MaxCheckPasses = 3;

    /// <summary>If concurrent checks take longer, as in an outage, the first answer can be outdated when the last arrives.</summary>
    private static readonly TimeSpan MaxCheckAge = TimeSpan.FromSeconds(2);

    /// <summary>The runs of the approval jobs whose approvals this process has collected.</summary>
    private readonly ConcurrentDictionary<Task<JobResult>, bool> collected = new();

    public bool IsUnused(GrantedApproval approval) => !collected.ContainsKey(approval.Run);

    public async Task<List<ApprovalLapse>> CheckAsync(List<GrantedApproval> approvals)
    {
        for (var pass = 1; ; pass++)
        {
            var startedAt = TimeProvider.System.GetTimestamp();
            var checks = await Task.WhenAll(approvals.Select(FindLapseAsync)).ConfigureAwait(false);
            var invalid = checks.OfType<ApprovalLapse>().ToList();
            var isFresh = approvals.Count < 2 || TimeProvider.System.GetElapsedTime(startedAt) < MaxCheckAge;
            if (invalid.Count > 0 || isFresh || pass == MaxCheckPasses)
                return invalid;
        }
    }

    /// <summary>Collects the approvals that have passed their check, and checks them again if that needed a call.</summary>
    public async Task<List<ApprovalLapse>> CollectAsync(List<GrantedApproval> approvals)
    {
        var unused = approvals.FindAll(IsUnused);
        if (unused.Count == 0)
            return [];
        foreach (var approval in unused)
        {
            var refusal = await HandlerOf(approval).CollectAsync(approval.Result, journal.Collector, stop).ConfigureAwait(false);
            if (refusal is not null)
                return [new ApprovalLapse(approval, refusal, "another run has used the approval")];
        }

        var invalid = await CheckAsync(approvals).ConfigureAwait(false);
        if (invalid.Count > 0)
            return invalid;
        foreach (var approval in unused)
            collected[approval.Run] = true;
        return [];
    }

    /// <inheritdoc cref="IExpiringJobHandler.WaitForStartAsync"/>
    public Task<JobResult?> WaitForStartAsync(ApprovalLapse frozen)
    {
        var approval = frozen.Approval;
        report(approval.Job, $"approval {ApprovalOutput.Of(approval.Result).ApprovalId}: {frozen.Failure.Reason}");
        return HandlerOf(approval).WaitForStartAsync(approval.Result, stop);
    }

    private async Task<ApprovalLapse?> FindLapseAsync(GrantedApproval approval)
    {
        var failure = await HandlerOf(approval).CheckAsync(approval.Result, stop).ConfigureAwait(false);
        // An approval of other values is requested again like an expired one. A revocation still stops the job.
        if (failure is null or { ErrorCode: ErrorCodes.Frozen } && approval.Change is not null)
            failure = JobResult.Failure("An approved output or command has changed.") with { ErrorCode = ErrorCodes.Expired };
        return failure is null ? null : new ApprovalLapse(approval, failure, approval.Change ?? ApprovalLapse.Expiration);
    }

    private IExpiringJobHandler HandlerOf(GrantedApproval approval) => (IExpiringJobHandler)handlers[approval.Job.Type];
}
