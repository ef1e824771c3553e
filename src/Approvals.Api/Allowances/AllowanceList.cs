namespace Approvals.Api.Allowances;

public sealed record AllowanceList(IReadOnlyList<AllowanceItem> Items);
