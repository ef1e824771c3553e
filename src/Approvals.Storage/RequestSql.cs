namespace Approvals.Storage;

/// <summary>Conditions on the request in a row of <c>approval_requests</c>.</summary>
internal static class RequestSql
{
    /// <summary>The request has the property only if it is true.</summary>
    public static string ExcludesResetAccounts(SqlDialect dialect, string table) => dialect.Either(
        $@"(replace({table}.request, '\u0000', '\ufffd')::json ->> 'excludesResetAccounts') IS NOT NULL",
        $"json_extract({table}.request, '$.excludesResetAccounts') IS NOT NULL");

    /// <summary>On PostgreSQL, the text search saves parsing almost every request.</summary>
    public static string IsAdministration(SqlDialect dialect, string table) => dialect.Either(
        $@"({table}.request LIKE '%""administration"":%'
          AND (replace({table}.request, '\u0000', '\ufffd')::json ->> 'administration') IS NOT NULL)",
        $"json_extract({table}.request, '$.administration') IS NOT NULL");
}
