namespace Approvals.Cli.Evidence;

/// <summary>What a verified evidence archive contains.</summary>
/// <param name="Erased">The requests that have an audit chain but no receipt, because their content was erased.</param>
internal sealed record EvidenceSummary(
    DateTimeOffset? From, DateTimeOffset? To, DateTimeOffset CreatedAt, string CreatedBy, long Requests, long Erased,
    long PolicyChanges, long Roots)
{
    public long AdministrationEntries { get; init; }

    /// <summary>The rows of <c>exceptions.csv</c>. Null for an export of 0.2.0, which has no such file.</summary>
    public long? Exceptions { get; init; }
}
