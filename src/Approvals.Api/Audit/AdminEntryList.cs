namespace Approvals.Api.Audit;

/// <param name="NextCursor">Null on the last page.</param>
public sealed record AdminEntryList(IReadOnlyList<AdminEntry> Items, string? NextCursor);
