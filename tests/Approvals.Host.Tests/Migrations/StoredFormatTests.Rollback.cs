using System.Data.Common;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Support;
using Dapper;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace Approvals.Host.Tests.Migrations;

public sealed partial class StoredFormatTests
{
    private const string PostgresSchemaSql = """
        SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'
        UNION ALL SELECT 'invalid ' || indexrelid::regclass FROM pg_index WHERE NOT indisvalid
        UNION ALL SELECT pg_get_triggerdef(oid) FROM pg_trigger WHERE NOT tgisinternal
        UNION ALL SELECT proname::text FROM pg_proc WHERE pronamespace = 'public'::regnamespace
        UNION ALL SELECT concat_ws(' ', table_name, column_name, udt_name) FROM information_schema.columns WHERE table_schema = 'public'
        """;

    private const string SqliteSchemaSql = """
        SELECT sql FROM sqlite_master WHERE type <> 'table' AND sql IS NOT NULL
        UNION ALL SELECT t.name || ' ' || c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table'
        """;

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Rollback_restores_the_schema_of_the_previous_release(string provider)
    {
        var database = await RestoreAsync(10, provider);
        var released = await SchemaAsync(provider, database);

        await MigrateAsync(provider, database);
        released.Except(await SchemaAsync(provider, database)).ShouldNotBeEmpty("the upgrade replaces triggers");
        await MigrateAsync(provider, database, "--to", "66");

        (await SchemaAsync(provider, database)).ShouldBe(released);
    }

    private static async Task MigrateAsync(string provider, string database, params string[] options)
    {
        await using var output = new StringWriter();
        var settings = Settings.Read(TestLimits.Setting, ("Database:Provider", provider), ("Database:ConnectionString", database));
        (await OperatorCommands.RunAsync(["db", "migrate", .. options], () => settings, output, output)).ShouldBe(0, output.ToString());
    }

    /// <summary>SQLite keeps the white space of a statement, so that is left out.</summary>
    private static async Task<List<string>> SchemaAsync(string provider, string database)
    {
        var isSqlite = provider == "sqlite";
        await using DbConnection connection = isSqlite
            ? new SqliteConnection($"Data Source={database};Pooling=false")
            : new NpgsqlConnection(database + ";Pooling=false");
        var definitions = await connection.QueryAsync<string>(isSqlite ? SqliteSchemaSql : PostgresSchemaSql);
        return [.. definitions.Select(sql => string.Concat(sql.Split(' ', '\n'))).Order(StringComparer.Ordinal)];
    }
}
