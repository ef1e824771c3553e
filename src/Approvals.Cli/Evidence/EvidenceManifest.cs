namespace Approvals.Cli.Evidence;

/// <summary>The signed list of the files in an evidence archive.</summary>
internal sealed record EvidenceManifest(DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset CreatedAt, string CreatedBy, long Requests, IReadOnlyList<EvidenceManifest.File> Files)
{
    /// <summary>Null if the administration log is empty, and in an export of 0.2.0.</summary>
    public AdminLogHead? Admin { get; init; }

    internal sealed record File(string Name, long Records, string Sha256);
}
