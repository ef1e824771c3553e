using Npgsql;

namespace Approvals.Host.Tests.Commands;

/// <summary>Counts the rows, index entries and statements of a database, on a server with the <see cref="ServerSettings"/>.</summary>
internal sealed class DatabaseCostMeter(string connectionString) : IAsyncDisposable
{
    /// <summary>Statements inside functions and triggers count too.</summary>
    public static readonly string[] ServerSettings =
        ["shared_preload_libraries = 'pg_stat_statements'", "pg_stat_statements.track = all", "autovacuum = off"];

    /// <summary>
    /// A new row version has entries in every index whose predicate it meets, unless an update changes no column that an index uses.
    /// PostgreSQL also adds the entries for such an update if the page is full. This rule omits them, because they depend on pruning.
    /// </summary>
    private const string Install = """
        CREATE SCHEMA cost;
        CREATE EXTENSION pg_stat_statements SCHEMA cost;
        CREATE TABLE cost.counts (kind text, name text, count bigint);

        -- The number of keys that a GIN index extracts from a value. A jsonb_path_ops index has one for each scalar.
        CREATE FUNCTION cost.keys(tsvector) RETURNS bigint RETURN length($1);
        CREATE FUNCTION cost.keys(anyarray) RETURNS bigint LANGUAGE sql AS 'SELECT cardinality($1)';
        CREATE FUNCTION cost.keys(jsonb) RETURNS bigint
          RETURN jsonb_array_length(jsonb_path_query_array($1, 'strict $.** ? (@.type() != "object" && @.type() != "array")'));

        CREATE FUNCTION cost.changes_indexed_column(relation oid, before jsonb, after jsonb) RETURNS boolean RETURN EXISTS (
          SELECT FROM pg_index i JOIN pg_attribute a ON a.attrelid = i.indrelid
          WHERE i.indrelid = relation AND before -> a.attname::text <> after -> a.attname::text AND (a.attnum = ANY (i.indkey) OR EXISTS (
            SELECT FROM pg_depend d
            WHERE d.classid = 'pg_class'::regclass AND d.objid = i.indexrelid AND d.refobjid = relation AND d.refobjsubid = a.attnum)));

        CREATE FUNCTION cost.count_row() RETURNS trigger LANGUAGE plpgsql SET pg_stat_statements.track = 'none' AS $$
        DECLARE
          target record;
          entries bigint;
        BEGIN
          INSERT INTO cost.counts VALUES ('rows', TG_TABLE_NAME || ' ' || lower(TG_OP), 1);
          IF TG_OP = 'DELETE' OR TG_OP = 'UPDATE' AND NOT cost.changes_indexed_column(TG_RELID, to_jsonb(OLD), to_jsonb(NEW)) THEN
            RETURN NULL;
          END IF;
          FOR target IN
            SELECT c.relname, coalesce(pg_get_expr(i.indpred, i.indrelid), 'true') AS predicate,
              CASE m.amname
                WHEN 'gin' THEN format('greatest(cost.keys(%s), 1)', pg_get_indexdef(c.oid, 1, false))
                WHEN 'brin' THEN '0' -- It summarizes pages, and has no entry for a row.
                ELSE '1' END AS keys
            FROM pg_index i JOIN pg_class c ON c.oid = i.indexrelid JOIN pg_am m ON m.oid = c.relam WHERE i.indrelid = TG_RELID
          LOOP
            EXECUTE format('SELECT %s FROM (SELECT ($1).*) written WHERE %s', target.keys, target.predicate) INTO entries USING NEW;
            INSERT INTO cost.counts VALUES ('index entries', target.relname, coalesce(entries, 0));
          END LOOP;
          RETURN NULL;
        END $$;

        DO $$ DECLARE name text; BEGIN
          FOR name IN SELECT tablename FROM pg_tables WHERE schemaname = current_schema() LOOP
            EXECUTE format(
              'CREATE TRIGGER count_row AFTER INSERT OR UPDATE OR DELETE ON %I FOR EACH ROW EXECUTE FUNCTION cost.count_row()', name);
          END LOOP;
        END $$;
        SELECT cost.pg_stat_statements_reset()
        """;

    /// <summary>
    /// A statement is named by its first keyword and the first three tables that it mentions, so that rewording it changes nothing.
    /// Comments and literals are ignored. A writer sends the omitted statements only because time has passed.
    /// </summary>
    private const string Take = """
        WITH taken AS (DELETE FROM cost.counts RETURNING *),
        statements AS (
          SELECT regexp_replace(query, $$--[^\n]*|'[^']*'$$, '', 'g') AS text, calls, toplevel FROM cost.pg_stat_statements
          WHERE query NOT IN ('SELECT 1', 'SELECT $1', 'DISCARD PLANS'))
        SELECT kind, name, sum(count)::bigint FROM (
          SELECT * FROM taken
          UNION ALL
          SELECT 'statements', concat_ws(' ', upper(substring(text FROM '\w+')), nullif(array_to_string(ARRAY(
            SELECT tablename FROM pg_tables, length(substring(text FROM '^(.*?)\m' || tablename || '\M')) AS place
            WHERE schemaname = current_schema() AND place > 0 ORDER BY place LIMIT 3), ', '), ''),
            CASE WHEN NOT toplevel THEN '(in a function)' END), calls
          FROM statements) counts
        GROUP BY kind, name;
        SELECT cost.pg_stat_statements_reset()
        """;

    private readonly NpgsqlDataSource database = NpgsqlDataSource.Create(connectionString + ";Options=-c pg_stat_statements.track=none");

    public async Task StartAsync()
    {
        await using var install = database.CreateCommand(Install);
        await install.ExecuteNonQueryAsync();
    }

    /// <summary>Returns the counts since the previous call.</summary>
    public async Task<IReadOnlyDictionary<CostItem, long>> TakeAsync()
    {
        await using var take = database.CreateCommand(Take);
        await using var rows = await take.ExecuteReaderAsync();
        var counts = new Dictionary<CostItem, long>();
        while (await rows.ReadAsync())
            counts.Add(new CostItem(rows.GetString(0), rows.GetString(1)), rows.GetInt64(2));
        return counts;
    }

    public ValueTask DisposeAsync() => database.DisposeAsync();
}
