using Approvals.Domain.Audit;

namespace Approvals.Application.Audit;

/// <summary>An entry of the administration log. Its hash covers all earlier entries.</summary>
public sealed record AdminLogHead(long Position, string Hash)
{
    public static AdminLogHead? Of(AdminRow? row) => row is null ? null : new(row.Position, row.Hash);
}
