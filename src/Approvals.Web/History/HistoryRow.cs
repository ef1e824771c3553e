using Approvals.Application.Reading;
using Approvals.Domain;
using Approvals.Domain.Principals;
using Approvals.Facts.Naming;
using Approvals.Facts.Summary;

namespace Approvals.Web.History;

/// <summary>A row of the history. It has either <see cref="Decided"/> or <see cref="Unreadable"/>.</summary>
public sealed record HistoryRow(Guid Id, long Version, RequestName Name)
{
    public Approval.Decided? Decided { get; init; }

    public UnreadableApproval? Unreadable { get; init; }

    /// <summary>True if a script requested the row by its ID, and the row matches the list's filters.</summary>
    public bool Belongs { get; init; }

    /// <summary>The rows of a list. Requests that are not decided are left out.</summary>
    public static IEnumerable<HistoryRow> Of(ApprovalList list, bool belongs = false) =>
    [
        .. list.Items.OfType<Approval.Decided>().Select(approval =>
            new HistoryRow(approval.Id, approval.Version, RequestName.Of(approval)) { Decided = approval, Belongs = belongs }),
        .. list.Unreadable.Select(approval =>
            new HistoryRow(approval.Id, approval.Version, RequestName.OfUnreadable(approval.Title))
            {
                Unreadable = approval,
                Belongs = belongs,
            }),
    ];

    /// <summary>The principals that the rows of these requests show.</summary>
    public static IEnumerable<Principal> PeopleOf(IEnumerable<Approval> approvals) => approvals.OfType<Approval.Decided>()
        .SelectMany(approval => DecisionMakers.NamedIn(approval).Append(approval.Request.Requester).Append(approval.Request.Initiator))
        .OfType<Principal>();
}
