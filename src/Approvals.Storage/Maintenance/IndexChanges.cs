namespace Approvals.Storage.Maintenance;

/// <summary>
/// How the indexes of this version differ from those of version 0.6.0. <see cref="IndexUpgrade"/> applies and reverts the changes.
/// A definition is the part of <c>CREATE INDEX</c> that follows <c>ON</c>. A null definition leaves that database unchanged.
/// </summary>
internal static class IndexChanges
{
    private const string WasAsked =
        "decided_at IS NOT NULL AND NOT ((status = 'approved' AND cause IN ('auto', 'allowance')) AND decided_at = created_at)";

    /// <summary>The request as the indexes of version 0.6.0 parse it on PostgreSQL.</summary>
    private const string Json = @"replace(request, '\u0000', '\ufffd')::json";

    /// <summary>Built before a node is ready. The names must differ from those in version 0.6.0, because both exist for a time.</summary>
    private static readonly Change[] Added =
    [
        InBoth("approval_requests_policy_name", "approval_requests (policy_name, decided_at DESC, id DESC) WHERE decided_at IS NOT NULL"),
        InBoth(
            "approval_requests_job",
            "approval_requests (workflow_id, coalesce(job_id, ''), id) WHERE status = 'approved' AND workflow_id IS NOT NULL"),
        InBoth(
            "approval_requests_same_concurrency",
            """approval_requests (requester, concurrency, status COLLATE "C", created_at, id) WHERE concurrency IS NOT NULL"""),
        InBoth(
            "approval_requests_group",
            """approval_requests (group_key, status COLLATE "C", order_at, created_at, id) WHERE group_key IS NOT NULL"""),
        InBoth(
            "approval_requests_time_limit",
            """
            approval_requests (decided_at DESC, id DESC) WHERE status = 'approved' AND (valid_for_ms IS NOT NULL OR window_end IS NOT NULL)
            """),
        InBoth(
            "approval_requests_context_key",
            $"""approval_requests (context_key, status COLLATE "C", decided_at DESC) WHERE {WasAsked}"""),
        InBoth(
            "approval_requests_files_key",
            $"""approval_requests (files_key, status COLLATE "C", decided_at DESC) WHERE {WasAsked} AND files_key IS NOT NULL"""),
    ];

    /// <summary>
    /// Dropped when no node of version 0.6.0 is up, and restored from these definitions by a rollback. That version can start again, so
    /// an index must stay if one of its queries would fail without it. Its statistics time out without <c>approval_requests_policy</c>, and
    /// on SQLite, it names indexes in <c>INDEXED BY</c>.
    /// </summary>
    private static readonly Change[] Superseded =
    [
        new(
            "approval_requests_no_policy",
            """approval_requests (decided_at DESC, id DESC) WHERE decided_at IS NOT NULL AND request NOT LIKE '%"policy":{%'""",
            Sqlite: null),
        new(
            "approval_requests_expiring",
            """
            approval_requests (decided_at DESC, id DESC)
            WHERE status = 'approved' AND (request LIKE '%"validForMs":%' OR request LIKE '%"windowEnd":%')
            """,
            Sqlite: null),
        new(
            "approval_requests_approved",
            $"""
            approval_requests (workflow_id, coalesce({Json} ->> 'jobId', '') COLLATE "C", id)
            WHERE status = 'approved' AND workflow_id IS NOT NULL
            """,
            """
            approval_requests (workflow_id, coalesce(json_extract(request, '$.jobId'), ''), id)
            WHERE status = 'approved' AND workflow_id IS NOT NULL
            """),
        new(
            "approval_requests_concurrency",
            $"""
            approval_requests (requester, ({Json} ->> 'concurrency') COLLATE "C", status COLLATE "C", created_at, id)
            WHERE request LIKE '%"concurrency":%'
            """,
            """
            approval_requests (requester, json_extract(request, '$.concurrency'), status, created_at, id)
            WHERE json_extract(request, '$.concurrency') IS NOT NULL
            """),
        new(
            "approval_requests_context",
            $"""
            approval_requests ((substr({Json} ->> 'contextHash', 8, 16) COLLATE "C"), status COLLATE "C", decided_at DESC) WHERE {WasAsked}
            """,
            $"approval_requests (substr(json_extract(request, '$.contextHash'), 8, 16), status, decided_at DESC) WHERE {WasAsked}"),
        new(
            "approval_requests_files",
            $"""
            approval_requests ((length({Json} -> 'context' ->> 'commandFiles')), status COLLATE "C", decided_at DESC)
            WHERE {WasAsked} AND request LIKE '%"commandFiles"%'
            """,
            $"""
            approval_requests (length(json_extract(request, '$.context.commandFiles')), status, decided_at DESC)
            WHERE {WasAsked} AND request LIKE '%"commandFiles"%'
            """),
    ];

    public static IReadOnlyList<ConcurrentIndex> AddedIn(SqlDialect dialect) => In(dialect, Added);

    public static IReadOnlyList<ConcurrentIndex> SupersededIn(SqlDialect dialect) => In(dialect, Superseded);

    /// <summary>SQLite always compares bytes.</summary>
    private static Change InBoth(string name, string definition) =>
        new(name, definition, definition.Replace(" COLLATE \"C\"", "", StringComparison.Ordinal));

    private static List<ConcurrentIndex> In(SqlDialect dialect, Change[] changes) =>
    [
        .. from change in changes
           let definition = dialect.Either(change.Postgres, change.Sqlite)
           where definition is not null
           select new ConcurrentIndex(change.Name, definition),
    ];

    private sealed record Change(string Name, string? Postgres, string? Sqlite);
}
