namespace Approvals.Application.PersonalData;

/// <summary>What one portion of an erasure has done, or would do.</summary>
/// <param name="Erased">The number of requests whose content is erased.</param>
/// <param name="Pending">The requests that were left, because they have to be decided first.</param>
/// <param name="Next">Where the next portion begins; null if this is the last one.</param>
/// <param name="Remaining">The records that cannot be erased.</param>
public sealed record PersonErasure(int Erased, IReadOnlyList<Guid> Pending, Guid? Next, IReadOnlyList<RemainingData> Remaining)
{
    /// <summary>The number of requests that keep their content, and show a pseudonym instead of the name.</summary>
    public int Pseudonymized { get; init; }

    /// <summary>The requests that are erased when their legal hold ends.</summary>
    public IReadOnlyList<Guid> Held { get; init; } = [];
}
