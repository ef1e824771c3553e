namespace Approvals.Client.Workflows;

/// <summary>An approval that did not pass its check or its start.</summary>
/// <param name="Cause">Says why the approval is requested again, if it is.</param>
internal sealed record ApprovalLapse(GrantedApproval Approval, JobResult Failure, string Cause)
{
    public const string Expiration = "the approval has expired";

    public bool IsFrozen => Failure.ErrorCode == ErrorCodes.Frozen;

    public bool IsTemporary => Failure.Obstacle is not null;

    public bool IsRenewable => IsTemporary || Failure.ErrorCode is ErrorCodes.Expired or ErrorCodes.AlreadyCollected;
}
