using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>The chain of one approval and its state row, both from the same moment.</summary>
/// <param name="Rows">In the order of versions; empty if the journal has none.</param>
public sealed record StoredChain(Guid ApprovalId, IReadOnlyList<JournalRow> Rows)
{
    /// <summary>Version and hash in the state row; null if there is none.</summary>
    public (int Version, string Hash)? Head { get; init; }

    /// <summary>The <see cref="Domain.ApprovalSnapshot"/> in the state row as JSON; null if there is none.</summary>
    public string? State { get; init; }

    /// <summary>The columns of the state row from which lists and statistics have the decision; null if there is none.</summary>
    public (string Status, string? Outcome, string? Cause)? Listed { get; init; }

    /// <summary>The first version that is in the journal table but missing from <see cref="Rows"/> because it could not be read; null if there is none.</summary>
    public int? UnreadableVersion { get; init; }
}
