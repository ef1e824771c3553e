using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <param name="KeyId">The stored API key with which the change was proposed.</param>
/// <param name="AppliedAt">Null if the change has not been applied.</param>
/// <param name="IsErasure">True for an erasure, which works in batches and can therefore be repeated.</param>
public sealed record AdminRequestState(Guid? KeyId, DateTimeOffset? AppliedAt, bool IsErasure)
{
    public bool IsUsedUp => AppliedAt is not null && !IsErasure;

    public bool IsProposer(Approval approval, Caller caller) => approval.IsRequester(caller) && KeyId == caller.KeyId;
}
