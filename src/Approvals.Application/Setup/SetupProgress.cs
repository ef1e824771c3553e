namespace Approvals.Application.Setup;

/// <summary>Which steps of the first-run checklist are done.</summary>
public sealed record SetupProgress(bool HasTeammate, bool HasSentMessage, bool HasPolicy, bool HasRequest)
{
    /// <summary>The workflow of test messages. They do not count as the first request.</summary>
    public const string TestWorkflow = "approvals-test-message";

    public bool IsComplete => HasTeammate && HasSentMessage && HasPolicy && HasRequest;
}
