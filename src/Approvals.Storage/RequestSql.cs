namespace Approvals.Storage;

/// <summary>Conditions on the request in a row of <c>approval_requests</c>.</summary>
internal static class RequestSql
{
    /// <summary>The request has the property only if it is true.</summary>
    public static string ExcludesResetAccounts(SqlDialect dialect, string table) => dialect.Either(
        $@"(replace({table}.request, '\u0000', '\ufffd')::json ->> 'excludesResetAccounts') IS NOT NULL",
        $"json_extract({table}.request, '$.excludesResetAccounts') IS NOT NULL");
}
