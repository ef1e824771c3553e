namespace Approvals.Application.Setup;

/// <summary>Which steps of the first-run checklist are done.</summary>
/// <param name="HasDeployment">True once a run with a concurrency value has started. The job has one, and the trial has none.</param>
public sealed record SetupProgress(bool HasTeammate, bool HasSentMessage, bool HasPolicy, bool HasRequest, bool HasDeployment)
{
    /// <summary>The workflow of test messages. They do not count as the first request.</summary>
    public const string TestWorkflow = "approvals-test-message";

    public bool IsComplete => HasTeammate && HasSentMessage && HasPolicy && HasRequest && HasDeployment;
}
