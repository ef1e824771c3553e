namespace Approvals.Api.Audit;

public sealed record AuditPage(IReadOnlyList<AuditEntry> Items);
