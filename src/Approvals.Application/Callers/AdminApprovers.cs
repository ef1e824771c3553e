using Approvals.Domain.Principals;

namespace Approvals.Application.Callers;

/// <summary>The users and groups in <c>Approvals:Admin:Approvers</c>. They have an inbox even without the approver role.</summary>
public sealed record AdminApprovers(IReadOnlyList<Principal> Principals)
{
    public bool Include(Caller caller) => caller.CanVoteOnAdministration && Principals.Any(name => caller.IsOrBelongsTo(name));
}
