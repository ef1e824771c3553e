using Approvals.Domain;
using Approvals.Storage.Starting;

namespace Approvals.Storage;

/// <summary>
/// Selects rows of <c>approval_requests r</c> by <see cref="Approval.ListedStatusAt"/>. The storage contract tests compare the two.
/// </summary>
internal static class EffectiveStatusSql
{
    /// <summary>The condition of the index <c>approval_requests_expiring</c>, which has every approval with a time limit.</summary>
    public const string CanExpire = """
        r.status = 'approved' AND (r.request LIKE '%"validForMs":%' OR r.request LIKE '%"windowEnd":%')
        """;

    private const string RevocationIds = "SELECT approval_id FROM approval_audit_log WHERE type = 'revoked'";

    /// <summary>Ends with <see cref="SupersededSql.Ids"/>. An ID can occur twice.</summary>
    public static string RevokedIds(SqlDialect dialect) => $"{RevocationIds} UNION ALL {SupersededSql.Ids(dialect)}";

    public static string Is(EffectiveStatus status, SqlDialect dialect) => status switch
    {
        EffectiveStatus.Revoked => IsRevoked(dialect),
        EffectiveStatus.Expired => $"r.status = 'approved' AND {HasExpired(dialect)} AND NOT {IsRevoked(dialect)}",
        EffectiveStatus.Approved => $"r.status = 'approved' AND NOT {HasExpired(dialect)} AND NOT {IsRevoked(dialect)}",
        _ => $"r.status = '{EnumNames.Of(status)}'",
    };

    private static string IsRevoked(SqlDialect dialect) => $"(r.id IN ({RevocationIds}) OR {SupersededSql.IsSuperseded(dialect)})";

    /// <summary>LIKE spares the database from parsing the requests that cannot expire.</summary>
    private static string HasExpired(SqlDialect dialect)
    {
        var expiresAt = dialect.Either(
            @"r.decided_at + (replace(r.request, '\u0000', '\ufffd')::json ->> 'validForMs')::bigint * interval '1 millisecond'",
            "r.decided_at + json_extract(r.request, '$.validForMs')");
        var windowEnd = dialect.Either(
            @"(replace(r.request, '\u0000', '\ufffd')::json ->> 'windowEnd')::timestamptz",
            "round(unixepoch(json_extract(r.request, '$.windowEnd'), 'subsec') * 1000)");
        return $"""
            (r.request LIKE '%"validForMs":%' AND coalesce({expiresAt} <= clock_timestamp(), false)
              OR r.request LIKE '%"windowEnd":%' AND coalesce({windowEnd} <= clock_timestamp(), false)
              OR {RestoreSql.AfterApproval} IS NOT NULL)
            """;
    }
}
