namespace Approvals.Cli.Service;

/// <param name="Erased">How many approvals were erased.</param>
/// <param name="Pending">The approvals that were left, because they are not decided.</param>
/// <param name="NextCursor">Null when nothing more is to be examined.</param>
/// <param name="Remaining">The records that cannot be erased.</param>
internal sealed record PersonErasure(int Erased, IReadOnlyList<Guid> Pending, string? NextCursor, IReadOnlyList<RemainingData>? Remaining = null)
{
    /// <summary>How many approvals keep their content, and show a pseudonym.</summary>
    public int Pseudonymized { get; init; }

    /// <summary>The approvals that are erased when their legal hold ends.</summary>
    public IReadOnlyList<Guid>? Held { get; init; }

    /// <summary>The result of this portion together with the next one.</summary>
    public PersonErasure Plus(PersonErasure next) =>
        new(Erased + next.Erased, [.. Pending, .. next.Pending], next.NextCursor, [.. Remaining ?? [], .. next.Remaining ?? []])
        {
            Pseudonymized = Pseudonymized + next.Pseudonymized,
            Held = [.. Held ?? [], .. next.Held ?? []],
        };
}
