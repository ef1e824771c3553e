using System.Runtime.ExceptionServices;

namespace Approvals.Client.Workflows;

/// <summary>Holds the state of each job. Only the loop of <see cref="WorkflowRun"/> changes it. Any thread can wait.</summary>
internal sealed class JobStates(IEnumerable<Job> jobs, Func<Job, JobState> first)
{
    private readonly Dictionary<string, Entry> entries =
        jobs.ToDictionary(job => job.Id, job => new Entry(first(job)), StringComparer.Ordinal);

    private int endedCount;

    public bool HaveAllEnded => endedCount == entries.Count;

    public JobState Of(string id) => entries[id].State;

    /// <inheritdoc cref="IRunView.RoundOf"/>
    public int RoundOf(string id) => entries[id].Round;

    /// <summary>Completes when the job has ended. If it runs again, a later call waits for that.</summary>
    public Task<JobState.Ended> WhenEndedAsync(string id) => entries[id].End.Task;

    /// <summary>Waits like <see cref="WhenEndedAsync"/>, and throws the exception of a job that was aborted.</summary>
    public async Task<JobResult> ResultOfAsync(string id)
    {
        var ended = await WhenEndedAsync(id).ConfigureAwait(false);
        if (ended is JobState.Aborted aborted)
            ExceptionDispatchInfo.Throw(aborted.Exception);
        return ((JobState.Finished)ended).Result;
    }

    /// <summary>A new round begins if an ended job loses its result. A gate that becomes used keeps its result.</summary>
    public void Set(string id, JobState next)
    {
        var entry = entries[id];
        var keepsResult = entry.State is JobState.Approved && next is JobState.Approved;
        if (entry.State is JobState.Ended && !keepsResult)
        {
            entry.Round++;
            entry.End = NewEnd();
            endedCount--;
        }

        entry.State = next;
        if (next is JobState.Ended ended && entry.End.TrySetResult(ended))
            endedCount++;
    }

    private static TaskCompletionSource<JobState.Ended> NewEnd() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    private sealed class Entry(JobState first)
    {
        public JobState State { get; set; } = first;

        public int Round { get; set; }

        public TaskCompletionSource<JobState.Ended> End { get => Volatile.Read(ref field); set => Volatile.Write(ref field, value); } =
            NewEnd();
    }
}
