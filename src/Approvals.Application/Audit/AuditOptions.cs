namespace Approvals.Application.Audit;

/// <summary>The section <c>Audit</c>.</summary>
public sealed class AuditOptions
{
    /// <summary>
    /// The directory into which this node writes the signed roots of the journal; null: they are only in the database, where they prove nothing
    /// against somebody who can change it.
    /// </summary>
    public string? RootsDirectory { get; init; }
}
