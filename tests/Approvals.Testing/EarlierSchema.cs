using System.Data.Common;
using System.Globalization;
using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using Dapper;
using Npgsql;

namespace Approvals.Testing;

/// <summary>Gives a database the schema of an earlier version, by applying the migrations up to that version to an empty schema.</summary>
public static class EarlierSchema
{
    /// <summary>The rows stay, with the columns that the earlier schema has. A table that a migration fills gets only those rows.</summary>
    /// <param name="connection">A closed connection that is not pooled.</param>
    /// <param name="version">The last migration to apply.</param>
    public static async Task ReplaceAsync(DbConnection connection, int version)
    {
        await connection.OpenAsync();
        if (connection is NpgsqlConnection)
            await ReplaceOnPostgresAsync(connection, version);
        else
            await ReplaceOnSqliteAsync(connection, version);
    }

    private static async Task ReplaceOnPostgresAsync(DbConnection connection, int version)
    {
        await connection.ExecuteAsync("""
            ALTER SCHEMA public RENAME TO later;
            CREATE SCHEMA public;
            CREATE TABLE schema_migrations (
              version integer PRIMARY KEY, name text NOT NULL, checksum text NOT NULL, applied_at timestamptz NOT NULL)
            """);
        await MigrateAsync(connection, "Postgres", version, now: "now()");
        await using var transaction = await connection.BeginTransactionAsync();
        await connection.ExecuteAsync("SET LOCAL session_replication_role = replica");
        await CopyRowsAsync(connection, "OVERRIDING SYSTEM VALUE", """
            SELECT table_name::text, string_agg(column_name::text, ', ') FROM (
              SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = 'public'
              INTERSECT SELECT table_name, column_name FROM information_schema.columns WHERE table_schema = 'later') shared
            WHERE table_name IN (SELECT tablename FROM pg_tables WHERE schemaname = 'public') GROUP BY table_name
            """);
        await connection.ExecuteAsync("""
            SELECT setval(pg_get_serial_sequence('approval_audit_log', 'position'), max(position)) FROM approval_audit_log;
            DROP SCHEMA later CASCADE
            """);
        await transaction.CommitAsync();
    }

    private static async Task ReplaceOnSqliteAsync(DbConnection connection, int version)
    {
        var copy = connection.DataSource + ".later";
        await connection.ExecuteAsync("PRAGMA foreign_keys = OFF; VACUUM INTO @copy", new { copy });
        var drops = await connection.QueryAsync<string>(
            "SELECT 'DROP ' || type || ' ' || name FROM sqlite_master WHERE type IN ('table', 'view') AND name NOT LIKE 'sqlite%'");
        await connection.ExecuteAsync($"""
            BEGIN;
            {string.Join(";\n", drops)};
            CREATE TABLE schema_migrations (
              version INTEGER PRIMARY KEY, name TEXT NOT NULL, checksum TEXT NOT NULL, applied_at INTEGER NOT NULL) STRICT
            """);
        await MigrateAsync(connection, "Sqlite", version, now: "unixepoch() * 1000");
        await connection.ExecuteAsync("COMMIT; ATTACH @copy AS later", new { copy });
        await CopyRowsAsync(connection, "", """
            SELECT t.name, group_concat(c.name, ', ') FROM main.sqlite_master t, pragma_table_info(t.name, 'main') c
            WHERE t.type = 'table' AND t.name NOT LIKE 'sqlite%' AND c.name IN (SELECT name FROM pragma_table_info(t.name, 'later'))
            GROUP BY t.name
            """);
        await connection.ExecuteAsync("DETACH later");
        File.Delete(copy);
    }

    private static async Task MigrateAsync(DbConnection connection, string dialect, int version, string now)
    {
        var storage = Assembly.Load("Approvals.Storage");
        var prefix = $"Approvals.Storage.{dialect}.Migrations.";
        var resources = storage.GetManifestResourceNames().Where(name => name.StartsWith(prefix, StringComparison.Ordinal));
        foreach (var resource in resources.Order(StringComparer.Ordinal))
        {
            var file = Path.GetFileNameWithoutExtension(resource[prefix.Length..]);
            var number = int.Parse(file[..4], CultureInfo.InvariantCulture);
            if (number > version)
                return;

            using var reader = new StreamReader(storage.GetManifestResourceStream(resource)!);
            var sql = (await reader.ReadToEndAsync()).ReplaceLineEndings("\n");
            var checksum = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(sql)));
            await connection.ExecuteAsync($"""
                INSERT INTO schema_migrations (version, name, checksum, applied_at) VALUES ({number}, '{file[5..]}', '{checksum}', {now});
                {sql}
                """);
        }
    }

    /// <param name="tablesSql">Selects each table with the columns that it has in both schemas.</param>
    private static async Task CopyRowsAsync(DbConnection connection, string insertOption, string tablesSql)
    {
        foreach (var (table, columns) in await connection.QueryAsync<(string, string)>(tablesSql))
        {
            await connection.ExecuteAsync($"""
                INSERT INTO {table} ({columns}) {insertOption} SELECT {columns} FROM later.{table}
                WHERE NOT EXISTS (SELECT 1 FROM {table})
                """);
        }
    }
}
