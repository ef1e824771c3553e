namespace Approvals.Domain.Requests;

/// <summary>One commit of a <see cref="Source"/>.</summary>
/// <param name="Id">The full hash, in lower case.</param>
/// <param name="Subject">The first line of the message; null if it was left out.</param>
/// <param name="At">The committer time.</param>
public sealed record SourceCommit(string Id, string? Subject, DateTimeOffset At);
