using System.Collections.Concurrent;
using Approvals.Client.Contracts;
using Approvals.Client.Gating;

namespace Approvals.Client.Workflows;

/// <summary>Reports to the server how the jobs that an approval covers have ended.</summary>
/// <param name="warn">Receives a message if a result could not be reported.</param>
/// <param name="stop">Cancelled when the run is interrupted.</param>
internal sealed class ResultReporter(
    ApprovalResults results, ApprovalJobs gates, string runKey, Action<Job, string> warn, CancellationToken stop)
{
    private readonly ConcurrentDictionary<Guid, StartedRequest> requests = new();

    /// <summary>The result of each approval job whose covered jobs have all succeeded.</summary>
    private readonly ConcurrentDictionary<string, ResultReport> successes = new(StringComparer.Ordinal);

    public StartedRequest RequestOf(Job approvalJob, Guid id) => requests.GetOrAdd(id, _ => Track(approvalJob, id));

    /// <summary>True if this run, or an earlier process of it, may have started the request.</summary>
    public bool IsOwn(Guid id) => requests.ContainsKey(id) || results.HasUsed(id);

    /// <summary>Waits for the jobs. An interrupted run reports only if a job failed or was stopped, because it can be resumed.</summary>
    /// <param name="runOf">Returns the newest run of a job.</param>
    /// <param name="interrupted">The jobs that an earlier process left unfinished, by their request. No other job can use it.</param>
    public async Task ReportAsync(Job approvalJob, Func<string, Task<JobResult>> runOf, ILookup<Guid, string> interrupted)
    {
        foreach (var jobs in interrupted)
            RequestOf(approvalJob, jobs.Key).Report(ApprovalResults.ReportOfInterrupted(jobs));
        var statuses = new Dictionary<string, JobStatus>(StringComparer.Ordinal);
        var isInterrupted = false;
        foreach (var id in results.CoveredBy(approvalJob.Id))
        {
            try
            {
                statuses[id] = (await runOf(id).ConfigureAwait(false)).Status;
            }
            catch (OperationCanceledException)
            {
                isInterrupted = true;
                statuses[id] = results.HasStarted(id) ? JobStatus.Failed : JobStatus.Skipped;
            }
        }

        if (isInterrupted && !statuses.ContainsValue(JobStatus.Failed))
            return;
        if (ApprovalResults.ReportOf([.. statuses.Keys], statuses) is { Outcome: ResultOutcome.Succeeded } success)
            successes[approvalJob.Id] = success;
        foreach (var (id, report) in results.ReportsOf(approvalJob.Id, statuses).Where(one => !interrupted.Contains(one.Request)))
            RequestOf(approvalJob, id).Report(report);
    }

    /// <inheritdoc cref="StartedRequest.WhenSentAsync"/>
    public Task WhenSentAsync() => Task.WhenAll(requests.Values.Select(request => request.WhenSentAsync()));

    /// <summary>Call this after all jobs. It completes when every result has been sent.</summary>
    public Task FinishAsync() => Task.WhenAll(requests.Values.Select(request => request.FinishAsync(stop.IsCancellationRequested)));

    private StartedRequest Track(Job approvalJob, Guid id)
    {
        var holdsGroup = ApprovalConfig.NamesGroup(approvalJob.Config);
        return new StartedRequest(holdsGroup, SendAsync, () => successes.GetValueOrDefault(approvalJob.Id));

        Task SendAsync(ResultReport report, bool isUncertain)
        {
            var delivery = new ResultDelivery(line => warn(approvalJob, line), TimeProvider.System)
            {
                HoldsGroup = holdsGroup,
                UncertainRun = isUncertain ? runKey : null,
            };
            return delivery.SendAsync(id, limit => gates.HandlerOf(approvalJob).ReportAsync(id, report, delivery, limit), stop);
        }
    }
}
