using System.ComponentModel;
using System.Diagnostics;

namespace Approvals.Client.Workflows;

/// <summary>Records in the journal that a job's command is running, so that the next process can recognize an interruption.</summary>
/// <param name="requests">The request of each approval job that the job runs under.</param>
internal sealed class CommandAttempt(RunJournal journal, Job job, IReadOnlyDictionary<string, Guid> requests)
{
    /// <summary>A signal to the whole process group can end the command before this process has handled the same signal.</summary>
    private static readonly TimeSpan SignalDelay = TimeSpan.FromMilliseconds(100);

    private readonly StartRecord start = new(job.Id, requests, job.SafeToRepeat);
    private bool hasBegun;
    private bool wasSignalled;

    /// <summary>The requests that the command runs under.</summary>
    public IEnumerable<Guid> Requests => requests.Values;

    /// <summary>Returns when the record is on the disk. The command must not start before that.</summary>
    public void Begin()
    {
        if (!hasBegun)
            journal.Append(start);
        hasBegun = true;
    }

    public void Identify(Process process)
    {
        try
        {
            journal.Append(new ProcessRecord(job.Id, process.Id, process.StartTime.ToUniversalTime()));
        }
        catch (Exception failure) when (failure is InvalidOperationException or Win32Exception or IOException)
        {
            // The process has already exited, or the journal is stopping the run.
        }
    }

    public void NoteCancellation() => wasSignalled = true;

    /// <summary>The runtime and shells report signal N as 128 + N.</summary>
    public void NoteExit(int code) => wasSignalled |= !OperatingSystem.IsWindows() && code is > 128 and < 160;

    /// <summary>Records that the job has failed without an interruption. A resumed run retries it under the same approval.</summary>
    public async Task FailAsync(CancellationToken stop)
    {
        if (!hasBegun || wasSignalled)
            return;
        await Task.Delay(SignalDelay, stop).ConfigureAwait(false);
        journal.Append(new FailureRecord(job.Id));
    }
}
