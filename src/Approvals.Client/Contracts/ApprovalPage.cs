namespace Approvals.Client.Contracts;

/// <summary>One page of a list of approvals.</summary>
/// <param name="Items">The approvals, without their comments and without very large texts; see <see cref="Approval.ContextOmitted"/>.</param>
/// <param name="NextCursor">An opaque text that selects the next page; null on the last page.</param>
/// <param name="Unreadable">Approvals of this page that are not among the items, because the service cannot read their state; null for none.</param>
public sealed record ApprovalPage(IReadOnlyList<Approval> Items, string? NextCursor, IReadOnlyList<UnreadableApproval>? Unreadable = null);
