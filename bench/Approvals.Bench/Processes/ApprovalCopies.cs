using Approvals.Bench.Measuring;

namespace Approvals.Bench.Processes;

/// <summary>
/// Fills a database by copying its approvals in SQL, which takes minutes where the API would take hours. The copies differ only in their ids, so their
/// hash chains do not verify.
/// </summary>
internal static class ApprovalCopies
{
    private const string Database = "approvals";

    private static readonly string[] Tables =
        ["approval_requests", "approval_audit_log", "approval_assignees", "approval_votes", "approval_search", "approval_wakeups", "approval_notifications"];

    /// <summary>Multiplies the number of approvals. No host may be running.</summary>
    public static async Task MultiplyAsync(PostgresCluster postgres, int factor, CancellationToken cancellationToken)
    {
        await Parallel.ForEachAsync(Tables, cancellationToken, async (table, stop) =>
        {
            await postgres.SqlAsync(Database, CopySql(table, factor - 1), stop);
            await postgres.SqlAsync(Database, $"VACUUM (ANALYZE) {table}", stop);
            Report.Progress($"filled {table}");
        });
        await postgres.SqlAsync(Database, "CHECKPOINT", cancellationToken);
    }

    /// <summary>
    /// Indexes are dropped and built again, which is much faster than maintaining them. A copy's id starts with its number, so it sorts before the ids of
    /// new approvals, and keeps the last bytes, which determine the shard. Finished deliveries expire, so only those of pending approvals are copied.
    /// </summary>
    private static string CopySql(string table, int copies) => $$"""
        SET maintenance_work_mem = '2GB';
        SET max_parallel_maintenance_workers = 0;
        DO $$
        DECLARE
          drops text[]; builds text[]; statement text; names text; cells text;
        BEGIN
          SELECT array_agg(CASE WHEN c.oid IS NULL THEN 'DROP INDEX ' || i.indexrelid::regclass ELSE 'ALTER TABLE {{table}} DROP CONSTRAINT ' || c.conname END),
                 array_agg(CASE WHEN c.oid IS NULL THEN pg_get_indexdef(i.indexrelid) ELSE 'ALTER TABLE {{table}} ADD CONSTRAINT ' || c.conname || ' ' || pg_get_constraintdef(c.oid) END)
          INTO drops, builds FROM pg_index i LEFT JOIN pg_constraint c ON c.conindid = i.indexrelid WHERE i.indrelid = '{{table}}'::regclass;
          SELECT string_agg(quote_ident(attname), ', '),
                 string_agg(CASE WHEN attname IN ('id', 'approval_id') THEN format('encode(overlay(uuid_send(%I) placing int4send(n) from 1), ''hex'')::uuid', attname) ELSE quote_ident(attname) END, ', ')
          INTO names, cells FROM pg_attribute WHERE attrelid = '{{table}}'::regclass AND attnum > 0 AND NOT attisdropped AND attidentity = '';
          CREATE TEMPORARY TABLE originals AS SELECT * FROM {{table}} {{(table == "approval_notifications" ? "WHERE asks AND resolved_at IS NULL AND status = 'sent'" : "")}};
          FOREACH statement IN ARRAY drops LOOP EXECUTE statement; END LOOP;
          FOR number IN 1..{{copies}} LOOP
            EXECUTE format('INSERT INTO {{table}} (%s) SELECT %s FROM originals, (SELECT %s AS n) copy', names, cells, number);
          END LOOP;
          FOREACH statement IN ARRAY builds LOOP EXECUTE statement; END LOOP;
        END $$
        """;
}
