namespace Approvals.Application.Stranding;

/// <param name="Items">The requests that the user has approved, then the others, each by deadline.</param>
/// <param name="IsComplete">False if the user has more pending requests than were checked.</param>
public sealed record AffectedRequestList(IReadOnlyList<AffectedRequest> Items, bool IsComplete);
