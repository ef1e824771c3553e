namespace Approvals.Web.Accounts;

/// <param name="Search">As typed.</param>
/// <param name="Next">The path of the next page, or null on the last page.</param>
public sealed record PeopleTableModel(IReadOnlyList<PersonRow> Rows, string Search, string? Next, DateTimeOffset Now)
{
    /// <summary>The path of the first page, or null on that page.</summary>
    public string? First { get; init; }
}
