namespace Approvals.Application.TwoPerson;

/// <summary>What is stored about a protected call before its request exists.</summary>
/// <param name="CallDigest">Identifies the caller and the change.</param>
/// <param name="KeyId">The stored API key with which the call was made.</param>
public sealed record ProposalReservation(string CallDigest, Guid? KeyId)
{
    public bool IsErasure { get; init; }

    /// <summary>The request that the call overrides, changes or erases.</summary>
    public Guid? TargetId { get; init; }

    /// <summary>True if the server applies the change as soon as it is approved.</summary>
    public bool AppliesItself { get; init; }
}
