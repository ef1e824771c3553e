namespace Approvals.Storage;

/// <summary>Expressions on the request in a row of <c>approval_requests</c>.</summary>
internal static class RequestSql
{
    /// <summary>Part of the condition of the index <c>approval_requests_files</c>, for the request <c>r</c>.</summary>
    public const string MayHaveCommandFiles = """r.request LIKE '%"commandFiles"%'""";

    /// <summary>The request has the property only if it is true.</summary>
    public static string ExcludesResetAccounts(SqlDialect dialect, string table) => dialect.Either(
        $@"(replace({table}.request, '\u0000', '\ufffd')::json ->> 'excludesResetAccounts') IS NOT NULL",
        $"json_extract({table}.request, '$.excludesResetAccounts') IS NOT NULL");

    /// <summary>The text of a top-level claim of the request's workload; null if there is none.</summary>
    /// <param name="name">A constant, because it becomes part of the statement.</param>
    public static string Claim(SqlDialect dialect, string table, string name) => dialect.Either(
        $@"CASE WHEN {table}.request LIKE '%""workload"":%'
          THEN replace({table}.request, '\u0000', '\ufffd')::json -> 'workload' -> 'claims' ->> '{name}' END",
        $"json_extract({table}.request, '$.workload.claims.{name}')");

    /// <summary>On PostgreSQL, the text search saves parsing almost every request.</summary>
    public static string IsAdministration(SqlDialect dialect, string table) => dialect.Either(
        $@"({table}.request LIKE '%""administration"":%'
          AND (replace({table}.request, '\u0000', '\ufffd')::json ->> 'administration') IS NOT NULL)",
        $"json_extract({table}.request, '$.administration') IS NOT NULL");

    /// <summary>The last eight digits of <c>id</c>, with the same expression as in the index <c>approval_requests_short_id</c>.</summary>
    public static string ShortId(SqlDialect dialect) => dialect.Either(@"right(CAST(id AS text), 8) COLLATE ""C""", "substr(id, -8)");

    /// <summary>The first 16 digits of a request's context hash. They are the key of <c>approval_requests_context</c>.</summary>
    public static string ContextKey(SqlDialect dialect, string request) => dialect.Either(
        $@"substr(replace({request}, '\u0000', '\ufffd')::json ->> 'contextHash', 8, 16) COLLATE ""C""",
        $"substr(json_extract({request}, '$.contextHash'), 8, 16)");

    /// <summary>The JSON text of the files that a request's command reads.</summary>
    public static string CommandFiles(SqlDialect dialect, string request) => dialect.Either(
        $@"(replace({request}, '\u0000', '\ufffd')::json -> 'context' ->> 'commandFiles')",
        $"json_extract({request}, '$.context.commandFiles')");

    /// <summary>The key of <c>approval_requests_files</c>. SQLite has no hash function, so different files can share a key.</summary>
    public static string CommandFilesKey(SqlDialect dialect, string request) => $"length({CommandFiles(dialect, request)})";

    /// <summary>The job of the request <c>r</c>, with the same expression as in the index <c>approval_requests_approved</c>.</summary>
    public static string JobOf(SqlDialect dialect) => dialect.Either(
        @"coalesce(replace(r.request, '\u0000', '\ufffd')::json ->> 'jobId', '') COLLATE ""C""",
        "coalesce(json_extract(r.request, '$.jobId'), '')");
}
