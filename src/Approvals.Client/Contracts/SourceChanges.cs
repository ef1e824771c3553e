namespace Approvals.Client.Contracts;

/// <summary>The server's comparison of a request's source with the other requests of its concurrency group.</summary>
/// <param name="Commits">The commits since the last run, with masked subjects.</param>
/// <param name="Warning">Null unless the request goes back to an older commit.</param>
internal sealed record SourceChanges(string? Summary, IReadOnlyList<SourceCommit>? Commits, string? CompareUrl, string? Warning);
