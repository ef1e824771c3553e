namespace Approvals.Client.Workflows;

/// <summary>What happens with a job.</summary>
/// <param name="WorkflowId">The id of the workflow.</param>
/// <param name="RunId">Identifies the run.</param>
/// <param name="JobId">The job.</param>
/// <param name="Stage">Where the job is.</param>
/// <param name="Message">What the job does or waits for, or why it failed or was skipped; null when there is nothing more to say.</param>
public sealed record JobProgress(string WorkflowId, string RunId, string JobId, JobStage Stage, string? Message)
{
    /// <summary>True if the job's program has printed the message. Such a line may be meant for a terminal or a CI runner.</summary>
    internal bool IsOutput { get; init; }
}
