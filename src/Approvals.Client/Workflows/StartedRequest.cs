using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>
/// Decides when the result of one request is sent. Each start of a request with a concurrency group holds that group, and each result frees
/// it. So the result of such a request is sent only while no job uses it, and is sent again after a later job.
/// </summary>
/// <param name="send">Never throws. Its second argument is true if the result applies only to a start whose response was lost.</param>
/// <param name="findSuccess">Returns the result of the covered jobs if all have succeeded, under any request; otherwise null.</param>
internal sealed class StartedRequest(bool holdsGroup, Func<ResultReport, bool, Task> send, Func<ResultReport?> findSuccess)
{
    private static readonly ResultReport Unused = new(ResultOutcome.Failed, Message: "The job did not run.");

    private readonly Lock gate = new();
    private readonly Dictionary<string, JobStatus> jobs = new(StringComparer.Ordinal);
    private Task sending = Task.CompletedTask;
    private ResultReport? report;
    private bool isResultDue;
    private int users;

    /// <summary>How many starts have had no response since the last start that succeeded.</summary>
    private int unanswered;

    /// <summary>Completes when the results that are on their way have been sent.</summary>
    public Task WhenSentAsync()
    {
        lock (gate)
            return sending;
    }

    /// <summary>Call this before a job's first start, and <see cref="EndUse"/> after the job.</summary>
    /// <returns>Completes when no earlier result can overtake the start.</returns>
    public Task BeginUseAsync()
    {
        lock (gate)
        {
            users++;
            return holdsGroup ? sending : Task.CompletedTask;
        }
    }

    /// <summary>Call this before each start. If a response arrives, call <see cref="MarkStarted"/> or <see cref="MarkRefused"/>.</summary>
    public void BeginStart()
    {
        lock (gate)
            unanswered++;
    }

    public void MarkRefused()
    {
        lock (gate)
            unanswered = Math.Max(0, unanswered - 1);
    }

    /// <summary>A start after a failed result opens another attempt, which needs a result too.</summary>
    public void MarkStarted()
    {
        lock (gate)
        {
            unanswered = 0;
            isResultDue |= holdsGroup || report?.Outcome != ResultOutcome.Succeeded;
        }
    }

    /// <param name="status">Null if the job did not run under this request.</param>
    public void EndUse(string job, JobStatus? status)
    {
        lock (gate)
        {
            users--;
            if (status is { } ended)
                jobs[job] = ended;
            SendIfDue();
        }
    }

    /// <summary>Sets the result of the jobs that the request covers.</summary>
    public void Report(ResultReport covered)
    {
        lock (gate)
        {
            (report, isResultDue) = (covered, true);
            SendIfDue();
        }
    }

    /// <summary>Gives a started request a result, even if none of its covered jobs ran. Completes when everything has been sent.</summary>
    /// <param name="isInterrupted">Such a run can be resumed, so it adds a result only to free a group.</param>
    public Task FinishAsync(bool isInterrupted)
    {
        lock (gate)
        {
            // An approval that is renewed for a later stage must not get that stage's failure.
            report ??= findSuccess();
            if (isInterrupted && holdsGroup)
                report ??= new ResultReport(ResultOutcome.Failed, Message: "The run was interrupted.");
            if (!isInterrupted)
                report ??= ApprovalResults.ReportOf([.. jobs.Keys], jobs);
            var isUncertain = holdsGroup && unanswered > 0 && !isResultDue;
            SendIfDue();
            if (isUncertain)
                sending = SendAfterAsync(sending, Unused, isUncertain);
            return sending;
        }
    }

    private void SendIfDue()
    {
        if (report is null || !isResultDue || (holdsGroup && users > 0))
            return;
        isResultDue = false;
        sending = SendAfterAsync(sending, report, isUncertain: false);
    }

    private async Task SendAfterAsync(Task earlier, ResultReport next, bool isUncertain)
    {
        await earlier.ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        await send(next, isUncertain).ConfigureAwait(false);
    }
}
