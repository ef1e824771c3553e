using Approvals.Domain;

namespace Approvals.Application.Reading;

/// <summary>One page of a list of approvals. A page of large approvals has fewer than the limit, but at least one.</summary>
/// <param name="Items">In the order of the list.</param>
/// <param name="Unreadable">
/// The approvals of the page whose state this version cannot read, because a newer version wrote it or because it is damaged. They are not among the
/// items.
/// </param>
/// <param name="Next">The end of this page, after which the next page begins; null on the last page.</param>
public sealed record ApprovalList(IReadOnlyList<Approval> Items, IReadOnlyList<UnreadableApproval> Unreadable, PageKey? Next)
{
    public static ApprovalList Empty { get; } = new([], [], null);

    /// <summary>True if the list is the result of a search that can miss approvals, because the search index is being rebuilt.</summary>
    public bool IsSearchIncomplete { get; init; }
}
