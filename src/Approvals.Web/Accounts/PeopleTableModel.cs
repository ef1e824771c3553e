namespace Approvals.Web.Accounts;

/// <param name="Search">As typed.</param>
/// <param name="Next">The path of the next page, or null on the last page.</param>
public sealed record PeopleTableModel(IReadOnlyList<PersonRow> Rows, string Search, string? Next, DateTimeOffset Now);
