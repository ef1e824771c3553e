using Approvals.Domain.Holds;

namespace Approvals.Domain.Starting;

/// <summary>What a start depends on beside the approval's own events. Every fact is known, so null always means none.</summary>
/// <remarks>Only code that has read all four facts may create an instance for a decision. An architecture test lists that code.</remarks>
public sealed class StartFacts(FreezeSet freezes, StartGroup? group, string? collectedBy, DateTimeOffset? restoredAt)
{
    public FreezeSet Freezes { get; } = freezes;

    /// <summary>The request's concurrency group; null if the request is in no group.</summary>
    public StartGroup? Group { get; } = group;

    /// <summary>The run that has claimed the decision; null if no run has.</summary>
    public string? CollectedBy { get; } = collectedBy;

    /// <summary>The time of the first incomplete restore after the approval; null if there was none.</summary>
    public DateTimeOffset? RestoredAt { get; } = restoredAt;

    /// <summary>The facts that were loaded together with a state, as by a read by its ID.</summary>
    /// <param name="loaded">Null if the request does not exist.</param>
    public static StartFacts LoadedWith(Approval? loaded, FreezeSet freezes)
    {
        var decided = loaded as Approval.Decided;
        return new StartFacts(freezes, loaded?.Group, decided?.CollectedBy, decided?.RestoredAt);
    }

    /// <summary>For lists, previews and trials, which start nothing. A fact that was not loaded with the state counts as none.</summary>
    public static StartFacts AssumedFor(Approval? approval) => LoadedWith(approval, approval?.Freezes ?? FreezeSet.None);

    internal StartFacts Under(FreezeSet other) => new(other, Group, CollectedBy, RestoredAt);

    /// <summary>Replaces the group, claim and restore that the state carries, so that these facts alone determine the answer.</summary>
    internal Approval ApplyTo(Approval approval)
    {
        if (approval is Approval.Decided decided && (decided.CollectedBy, decided.RestoredAt) != (CollectedBy, RestoredAt))
            approval = decided with { CollectedBy = CollectedBy, RestoredAt = RestoredAt };
        return ReferenceEquals(approval.Group, Group) ? approval : approval with { Group = Group };
    }
}
