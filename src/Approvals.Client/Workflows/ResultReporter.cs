using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>Reports to the server how the jobs that an approval covers have ended.</summary>
/// <param name="stop">Cancelled when the run is interrupted.</param>
internal sealed class ResultReporter(ApprovalResults results, CancellationToken stop)
{
    /// <summary>A result is not worth holding up a finished run for longer.</summary>
    private static readonly TimeSpan LongestReport = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan LongestReportAfterStop = TimeSpan.FromSeconds(5);

    /// <summary>Waits for the jobs. An interrupted run reports only if a job failed or was stopped, because it can be resumed.</summary>
    /// <param name="runOf">Returns the newest run of a job.</param>
    /// <param name="warn">Receives a message if a result could not be reported.</param>
    public async Task ReportAsync(string approvalJob, ApprovalJobHandler handler, Func<string, Task<JobResult>> runOf, Action<string> warn)
    {
        var statuses = new Dictionary<string, JobStatus>(StringComparer.Ordinal);
        var isInterrupted = false;
        foreach (var id in results.CoveredBy(approvalJob))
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
        foreach (var (request, report) in results.ReportsOf(approvalJob, statuses))
            await SendAsync(handler, request, report, warn).ConfigureAwait(false);
    }

    private async Task SendAsync(ApprovalJobHandler handler, Guid request, ResultReport report, Action<string> warn)
    {
        using var timeout = new CancellationTokenSource(LongestReport);
        using var hurry = stop.Register(() => timeout.CancelAfter(LongestReportAfterStop));
        try
        {
            await handler.ReportAsync(request, report, timeout.Token).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            // The jobs have run, so nothing that happens here may change the result of the workflow.
            warn($"the result for approval {request} could not be reported: {failure.Message}");
        }
    }
}
