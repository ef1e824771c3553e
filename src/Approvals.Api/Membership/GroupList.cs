namespace Approvals.Api.Membership;

/// <param name="NextCursor">Null on the last page.</param>
public sealed record GroupList(IReadOnlyList<GroupItem> Items, string? NextCursor);
