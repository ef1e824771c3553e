using Approvals.Domain;
using Approvals.Domain.Holds;
using Approvals.Facts.Notices;

namespace Approvals.Application.Freezes;

/// <summary>The requests that lifting a freeze would release now.</summary>
/// <param name="Total">Includes the requests that do not fit in <paramref name="Items"/>.</param>
/// <param name="Note">Says which approvals the list leaves out, or why it must be empty.</param>
public sealed record LiftPreview(
    Freeze Freeze, IReadOnlyList<Approval> Items, int Total, IReadOnlyDictionary<Guid, IReadOnlyList<RequestNotice>> Notices, string Note)
{
    /// <summary>The other freezes that keep holding some or all of the requests in this freeze's scope.</summary>
    public required IReadOnlyList<Freeze> Remaining { get; init; }
}
