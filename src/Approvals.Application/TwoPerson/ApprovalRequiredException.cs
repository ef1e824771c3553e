using Approvals.Domain;

namespace Approvals.Application.TwoPerson;

/// <summary>Nothing was changed, because the call needs an approval that it doesn't have yet.</summary>
public sealed class ApprovalRequiredException(Approval approval)
    : Exception($"This change needs approval, so nothing was changed. When request {approval.Id} is approved, repeat the call.")
{
    public Approval Approval { get; } = approval;
}
