namespace Approvals.Cli.Evidence;

/// <summary>What a verified evidence archive contains.</summary>
/// <param name="Erased">The requests that have an audit chain but no receipt, because their content was erased.</param>
internal sealed record EvidenceSummary(DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset CreatedAt, string CreatedBy, long Requests, long Erased, long PolicyChanges, long Roots);
