namespace Approvals.Client.Workflows;

/// <summary>The next state of a job, and the step that it takes in that state.</summary>
internal sealed record Move(Job Job, JobState State, Step Step)
{
    /// <summary>The approvals whose next comparison reads all files again, and not only the scripts of the next job.</summary>
    public IReadOnlyList<Grant> CompareInFull { get; init; } = [];
}
