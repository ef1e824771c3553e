using Approvals.Domain.Principals;

namespace Approvals.Domain.Participants;

/// <summary>Decides which callers can act as approvers at all. <see cref="VotingRight"/> decides whether a request asks them.</summary>
public static class ApproverRole
{
    /// <summary>An administration request needs no role, but it needs a person, because any operator can create a key.</summary>
    public static bool AdmitsAsApprover(this Approval approval, Caller caller) =>
        approval.Request.Administration is null ? caller.Is(Roles.Approver) : caller.CanVoteOnAdministration;
}
