namespace Approvals.Cli.Evidence;

/// <summary>One request in an evidence archive.</summary>
/// <param name="Problem">Why the request has no receipt.</param>
internal sealed record EvidenceRecord(Guid Id, string? Receipt, string? Problem, IReadOnlyList<ChainLink> Audit);
