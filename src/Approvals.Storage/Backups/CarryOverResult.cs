namespace Approvals.Storage.Backups;

/// <param name="Carried">The number of records that were changed, by the kind of restriction.</param>
/// <param name="Unreadable">The kinds of restrictions that may be missing.</param>
/// <param name="Lost">The other changes since the backup. Null if the previous database was not read.</param>
public sealed record CarryOverResult(IReadOnlyDictionary<string, int> Carried, IReadOnlyCollection<string> Unreadable, RedoList? Lost)
{
    /// <summary>A sentence that says why the previous database cannot be relied on; null if it can.</summary>
    public string? Doubt { get; init; }

    /// <summary>True if another carry-over can still complete this incomplete restore.</summary>
    public bool CanBeCorrected { get; init; }

    /// <summary>Null if no previous database was named, or if it is a backup file.</summary>
    public RetirementResult? Retirement { get; init; }

    /// <summary>The requests that the backup lacks, and whose runs still hold a concurrency group.</summary>
    public IReadOnlyList<Guid> LostRuns { get; init; } = [];

    public bool WasRead => Lost is not null && Unreadable.Count == 0;

    public bool IsComplete => WasRead && Doubt is null;
}
