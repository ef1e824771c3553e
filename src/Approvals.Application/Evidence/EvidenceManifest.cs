using Approvals.Application.Audit;

namespace Approvals.Application.Evidence;

/// <summary>The signed list of every other file in the evidence archive.</summary>
internal sealed record EvidenceManifest(
    DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset CreatedAt, string CreatedBy, long Requests, IReadOnlyList<EvidenceFile> Files)
{
    /// <summary>The <c>typ</c> header, which distinguishes a manifest from a receipt or root that the same key signed.</summary>
    public const string Type = "approvals-evidence+json";

    /// <summary>The last exported entry of the administration log, or null if the log is empty.</summary>
    public AdminLogHead? Admin { get; init; }
}
