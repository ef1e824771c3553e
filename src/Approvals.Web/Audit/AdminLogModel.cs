namespace Approvals.Web.Audit;

/// <param name="Next">The <see cref="AdminLogView.Before"/> of the next page, or null on the last page.</param>
public sealed record AdminLogModel(AdminLogView View, IReadOnlyList<AdminLogRow> Rows, long? Next, DateTimeOffset Now);
