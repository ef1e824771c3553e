using Approvals.Domain;

namespace Approvals.Api.Decisions;

/// <summary>What a wait for a decision has seen.</summary>
/// <param name="Version">0 when there is no approval that this caller may read.</param>
public readonly record struct DecisionWaitResult(int Version, Approval.Decided? Decided)
{
    public static DecisionWaitResult Unknown { get; } = new(0, null);

    /// <summary>The credential of the caller expired or was revoked during the wait, so the caller may not see the approval.</summary>
    public bool HasExpired { get; init; }

    /// <summary>The wait began with a state from this node's memory, and has not read the database yet.</summary>
    internal bool IsUnconfirmed { get; init; }

    public bool IsKnown => Version > 0;

    public bool IsPending => IsKnown && Decided is null;
}
