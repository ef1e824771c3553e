using Approvals.Domain.Audit;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>A connection with its prepared statements, for one thread.</summary>
internal sealed class SqliteSession : IDisposable
{
    private readonly Dictionary<string, SqliteCommand> prepared = new(StringComparer.Ordinal);

    public SqliteSession(string connectionString, string pragmas, TimeProvider time)
    {
        Connection = new SqliteConnection(connectionString);
        try
        {
            Connection.Open();
            // The functions that the statements for both databases call. SQLite runs in this process, so the clock of this process is the database's
            // clock.
            Connection.CreateFunction("now", () => time.GetUtcNow().ToUnixTimeMilliseconds());
            Connection.CreateFunction("clock_timestamp", () => time.GetUtcNow().ToUnixTimeMilliseconds());
            Connection.CreateFunction("date_trunc", (string _, long milliseconds) => milliseconds);
            Connection.CreateFunction("unicode_lower", (string? text) => text?.ToLowerInvariant());
            Connection.CreateFunction("sha256", (string text) => HashChain.Sha256(text));
            foreach (var pragma in pragmas.Split(';', StringSplitOptions.TrimEntries))
                Connection.Execute("PRAGMA " + pragma);
        }
        catch (Exception)
        {
            Connection.Dispose();
            throw;
        }
    }

    public SqliteConnection Connection { get; }

    /// <summary>Runs a prepared statement with values for <c>$1</c>, <c>$2</c> and so on; returns the number of rows changed.</summary>
    public int Execute(string sql, params ReadOnlySpan<object?> values) => Bind(sql, values).ExecuteNonQuery();

    public object? Scalar(string sql, params ReadOnlySpan<object?> values) => Bind(sql, values).ExecuteScalar();

    /// <summary>Runs the work in one transaction. It takes the write lock at once, so that no read lock has to be upgraded.</summary>
    public T Transaction<T>(Func<T> work)
    {
        Execute("BEGIN IMMEDIATE");
        try
        {
            var result = work();
            Execute("COMMIT");
            return result;
        }
        catch (Exception)
        {
            // After some errors SQLite has already rolled back.
            if (SQLitePCL.raw.sqlite3_get_autocommit(Connection.Handle!) == 0)
                Execute("ROLLBACK");
            throw;
        }
    }

    public void Dispose()
    {
        foreach (var command in prepared.Values)
            command.Dispose();
        Connection.Dispose();
    }

    private SqliteCommand Bind(string sql, ReadOnlySpan<object?> values)
    {
        if (!prepared.TryGetValue(sql, out var command))
        {
            prepared[sql] = command = Connection.CreateCommand();
#pragma warning disable CA2100 // The texts are constants of this assembly.
            command.CommandText = sql;
#pragma warning restore CA2100
            for (var i = 1; i <= values.Length; i++)
                command.Parameters.Add(new SqliteParameter { ParameterName = "$" + i });
        }

        for (var i = 0; i < values.Length; i++)
            command.Parameters[i].Value = SqlDialect.ForSqlite(values[i]);
        return command;
    }
}
