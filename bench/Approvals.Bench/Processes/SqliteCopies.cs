using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Bench.Processes;

/// <summary>Multiplies the rows that lists and statistics read in a SQLite database. The copies differ only in their IDs.</summary>
internal static class SqliteCopies
{
    private static readonly string[] Tables = ["approval_requests", "approval_assignees", "approval_votes"];

    /// <summary>No host may be running.</summary>
    public static void Multiply(string connectionString, int factor)
    {
        using var connection = new SqliteConnection(connectionString + ";Pooling=False");
        connection.Open();
        connection.Execute("PRAGMA journal_mode=OFF; PRAGMA synchronous=OFF; PRAGMA cache_size=-500000");
        foreach (var table in Tables)
        {
            var cells = connection.Query<string>("SELECT name FROM pragma_table_info(@table)", new { table })
                .Select(column => column is "id" or "approval_id" ? $"printf('%08x', n) || substr({column}, 9)" : column);
            connection.Execute(
                $"""
                CREATE TEMPORARY TABLE originals AS SELECT * FROM {table};
                WITH RECURSIVE copies(n) AS (SELECT 1 WHERE 1 < @factor UNION ALL SELECT n + 1 FROM copies WHERE n + 1 < @factor)
                INSERT INTO {table} SELECT {string.Join(", ", cells)} FROM copies CROSS JOIN originals;
                DROP TABLE originals
                """,
                new { factor });
        }
    }
}
