using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Domain;

/// <summary>An active delegation, as clients get it.</summary>
public sealed record DelegationView(Principal From, Principal To, string? Reason, DateTimeOffset At)
{
    public static DelegationView Of(Delegation delegation) => new(delegation.From, delegation.To, delegation.Reason, delegation.At);
}
