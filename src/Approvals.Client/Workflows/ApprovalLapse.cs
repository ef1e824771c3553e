namespace Approvals.Client.Workflows;

/// <summary>An approval that did not pass its check.</summary>
/// <param name="Cause">Says why the approval is requested again, if it is.</param>
internal sealed record ApprovalLapse(GrantedApproval Approval, JobResult Failure, string Cause)
{
    public const string Expiration = "the approval has expired";

    public bool IsFrozen => Failure.ErrorCode == ErrorCodes.Frozen;

    public bool IsRenewable => IsFrozen || Failure.ErrorCode is ErrorCodes.Expired or ErrorCodes.AlreadyCollected;
}
