namespace Approvals.Application.Stranding;

/// <param name="Items">The nearest deadline is first.</param>
/// <param name="IsComplete">False if the user has more pending requests than were checked.</param>
public sealed record AffectedRequestList(IReadOnlyList<AffectedRequest> Items, bool IsComplete);
