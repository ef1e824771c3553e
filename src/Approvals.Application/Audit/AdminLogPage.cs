using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <param name="Next">The <see cref="AdminLogFilter.Before"/> of the next page, or null on the last page.</param>
public sealed record AdminLogPage(IReadOnlyList<AdminRow> Rows, long? Next);
