namespace Approvals.Cli.Evidence;

/// <summary>The signed list of the files in an evidence archive.</summary>
internal sealed record EvidenceManifest(DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset CreatedAt, string CreatedBy, long Requests, IReadOnlyList<EvidenceManifest.File> Files)
{
    internal sealed record File(string Name, long Records, string Sha256);
}
