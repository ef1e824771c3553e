namespace Approvals.Api.Membership;

/// <param name="NextCursor">Null on the last page.</param>
public sealed record PersonList(IReadOnlyList<PersonItem> Items, string? NextCursor);
