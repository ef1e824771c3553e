namespace Approvals.Client.Workflows;

/// <summary>The state of a job. A gate is an approval job. Until it has ended, it has one <see cref="Step"/> in progress.</summary>
internal abstract record JobState
{
    private JobState()
    {
    }

    /// <summary>The journal has the job's success.</summary>
    public sealed record Recorded(JobResult Result) : JobState;

    /// <summary>Runs after its dependencies. In a resumed run, that includes a job that failed, was skipped or was interrupted.</summary>
    public sealed record Due : JobState;

    /// <summary>Tests the results of its dependencies in order. An outdated one runs again before the next is tested.</summary>
    /// <param name="Done">How many are done. A new result is not tested, because a result that never lasts would run forever.</param>
    public sealed record Refreshing(int Done) : JobState;

    /// <summary>Waits for a gate that asks again, or for a freeze, another run or the server.</summary>
    public sealed record Waiting(Preparation Preparation) : JobState;

    /// <summary>Compares what would run now with what was approved.</summary>
    public sealed record Comparing(Preparation Preparation) : JobState;

    /// <summary>Asks the server whether its approvals are valid, without using them up.</summary>
    public sealed record Checking(Preparation Preparation) : JobState;

    /// <summary>Starts only the first of several unused approvals.</summary>
    public sealed record StartingFirst(Preparation Preparation) : JobState;

    /// <summary>Starts all of its approvals.</summary>
    public sealed record StartingAll(Preparation Preparation) : JobState;

    /// <summary>The handler is running. The handler of a gate asks, and waits for the decision.</summary>
    public sealed record Running : JobState;

    /// <summary>Reports its end, before anything follows from it.</summary>
    public sealed record Reporting(Finished Next) : JobState;

    /// <summary>No step is in progress. Only a later job can change this state.</summary>
    public abstract record Ended : JobState;

    public abstract record Finished(JobResult Result) : Ended;

    public sealed record Succeeded(JobResult Result) : Finished(Result);

    /// <summary>A gate that has its approval.</summary>
    /// <param name="IsUsed">True if this process has started a job under it.</param>
    public sealed record Approved(JobResult Result, bool IsUsed = false) : Finished(Result);

    /// <summary>The job has failed or was skipped.</summary>
    public sealed record Unsuccessful(JobResult Result) : Finished(Result);

    /// <summary>The run was cancelled, or a file could not be read or written. The run ends with this exception.</summary>
    public sealed record Aborted(Exception Exception) : Ended;
}
