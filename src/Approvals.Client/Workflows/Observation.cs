namespace Approvals.Client.Workflows;

/// <summary>The outcome of a <see cref="Step"/>.</summary>
internal abstract record Observation
{
    private Observation()
    {
    }

    /// <summary>The run has begun, or a step has ended that only waits or reports.</summary>
    public sealed record Woken : Observation;

    public sealed record HandlerSearched(bool IsFound) : Observation;

    /// <param name="Outdated">The first result that no longer counts; null if all do.</param>
    public sealed record Tested(Step.Success? Outdated) : Observation;

    /// <param name="Grants">The same grants, each with its <see cref="Grant.Difference"/>.</param>
    public sealed record Compared(IReadOnlyList<Grant> Grants) : Observation;

    /// <summary>The server's answers to a check or a start.</summary>
    public sealed record Answered(IReadOnlyList<Answer> Answers) : Observation;

    /// <summary>The wait for an obstacle cannot continue, for example because the CI job was cancelled.</summary>
    public sealed record WaitFailed(Grant Grant, JobResult Failure) : Observation;

    /// <summary>The handler has returned, and a success is in the journal.</summary>
    public sealed record Ran(JobResult Result) : Observation;

    public sealed record Threw(Exception Exception) : Observation;

    /// <param name="Refusal">Null if the approval is valid.</param>
    public sealed record Answer(Grant Grant, JobResult? Refusal);
}
