using System.Text.Json.Serialization;
using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>
/// A statement about the whole journal up to a position, which a node signs once a day. Whoever keeps one outside the database can prove that a chain
/// was computed anew, or that an approval was removed with all its rows.
/// </summary>
public sealed record AuditRoot
{
    /// <summary>1, 2, 3 …</summary>
    public required int Number { get; init; }

    /// <summary>When it was signed.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The last position that it covers.</summary>
    public required long Position { get; init; }

    /// <summary>How many approvals it covers.</summary>
    public required int Approvals { get; init; }

    /// <summary>
    /// The root of a Merkle tree (<see cref="MerkleRoots"/>). It has a leaf for each approval, in the order of the first rows in the journal: the hash of the
    /// newest row.
    /// </summary>
    public required string Root { get; init; }

    /// <summary>Lower-case hex SHA-256 of the signed text of the root before; null for the first.</summary>
    public required string? Previous { get; init; }

    /// <summary>The newest entry of the administration log. Null if it had no changes, or if a version before 0.3.0 signed.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public AdminLogHead? Admin { get; init; }
}
