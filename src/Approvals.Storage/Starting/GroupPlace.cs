using Approvals.Domain;
using Approvals.Domain.Starting;

namespace Approvals.Storage.Starting;

/// <summary>The columns <c>group_key</c> and <c>order_at</c> of <c>approval_requests</c>.</summary>
/// <param name="Key">Null for a workflow's job key, which orders no starts.</param>
internal sealed record GroupPlace(string? Key, DateTimeOffset OrderAt)
{
    /// <returns>Null if the request has no concurrency.</returns>
    public static GroupPlace? Of(Approval approval) =>
        approval.Request.Concurrency is null ? null : new(GroupKey.Of(approval.Request), GroupStart.OrderTimeOf(approval));

    /// <summary>Selects the rows that an older version has created or erased. An index has exactly this condition.</summary>
    public static string IsOutdated(SqlDialect dialect) => $"(order_at IS NULL) = ({HasConcurrency(dialect)})";

    public static string HasConcurrency(SqlDialect dialect) => dialect.Either(
        """request LIKE '%"concurrency":%' AND replace(request, '\u0000', '\ufffd')::json ->> 'concurrency' IS NOT NULL""",
        "json_extract(request, '$.concurrency') IS NOT NULL");
}
