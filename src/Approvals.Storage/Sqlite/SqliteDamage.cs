using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>Runs SQLite's integrity check, which reads every page and compares each index with its table.</summary>
internal static class SqliteDamage
{
    /// <param name="onProgress">Called many times per second.</param>
    /// <returns>One sentence per damaged table, or one for damage outside the tables.</returns>
    public static IReadOnlyList<string> Find(SqliteConnection connection, Action? onProgress, CancellationToken cancellationToken)
    {
        using var stop = new SqliteInterruption(connection, () =>
        {
            onProgress?.Invoke();
            return cancellationToken.IsCancellationRequested;
        });
        try
        {
            if (FirstFault(connection, "PRAGMA integrity_check(1)") is not { } fault)
                return [];
            var tables = DamagedTables(connection);
            return tables.Count > 0 ? tables : [$"The file's structure is damaged ({fault})."];
        }
        catch (SqliteException fault) when (SqliteInterruption.Caused(fault))
        {
            throw new OperationCanceledException("The integrity check was canceled.", fault, cancellationToken);
        }
        catch (SqliteException fault) when (SqliteCauses.IsDamage(fault))
        {
            return [$"The file's header or list of tables is damaged ({fault.Message.TrimEnd('.')})."];
        }
    }

    /// <summary>The check of the whole file names only page numbers, so each table is checked separately.</summary>
    private static List<string> DamagedTables(SqliteConnection connection)
    {
        var findings = new List<string>();
        foreach (var table in connection.Query<string>("SELECT name FROM sqlite_master WHERE type = 'table' ORDER BY name"))
        {
            var quoted = table.Replace("'", "''", StringComparison.Ordinal);
            if (FirstFault(connection, $"PRAGMA integrity_check('{quoted}')") is { } fault)
                findings.Add($"The table {table} or one of its indexes is damaged ({fault}).");
        }

        return findings;
    }

    private static string? FirstFault(SqliteConnection connection, string check)
    {
        try
        {
            var result = connection.ExecuteScalar<string>(check)!;
            return result == "ok" ? null : result.Split('\n').First(line => !line.StartsWith("***", StringComparison.Ordinal));
        }
        catch (SqliteException fault) when (SqliteCauses.IsDamage(fault))
        {
            return fault.Message.TrimEnd('.');
        }
    }
}
