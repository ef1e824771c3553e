using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;

namespace Approvals.Application.TwoPerson;

/// <param name="KeyId">The stored API key with which the change was proposed.</param>
/// <param name="AppliedAt">Null if the change has not been applied.</param>
/// <param name="IsErasure">True for an erasure, which works in batches and can therefore be repeated.</param>
public sealed record ProposalState(Guid? KeyId, DateTimeOffset? AppliedAt, bool IsErasure)
{
    /// <summary>Identifies the caller, the change and the settings. Null once the call needs a new request.</summary>
    public string? CallDigest { get; init; }

    /// <summary>The request that the change overrides, changes or erases.</summary>
    public Guid? TargetId { get; init; }

    /// <summary>True while the server will apply the change by itself.</summary>
    public bool AppliesItself { get; init; }

    /// <summary>Why the server could not apply the change.</summary>
    public string? Error { get; init; }

    public bool IsUsedUp => AppliedAt is not null && !IsErasure;

    public bool IsProposer(Approval approval, Caller caller) => approval.IsRequester(caller) && KeyId == caller.KeyId;
}
