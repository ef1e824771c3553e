using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Approvals.Storage.Sqlite;

/// <summary>Stops a running statement when a condition becomes true. The driver itself ignores cancellation tokens.</summary>
internal sealed class SqliteInterruption : IDisposable
{
    private const int InstructionsPerCheck = 10_000;

    private readonly SqliteConnection connection;

    public SqliteInterruption(SqliteConnection connection, Func<bool> shouldStop)
    {
        this.connection = connection;
        raw.sqlite3_progress_handler(connection.Handle, InstructionsPerCheck, _ => shouldStop() ? 1 : 0, null);
    }

    public static bool Caused(Exception fault) => fault is SqliteException { SqliteErrorCode: raw.SQLITE_INTERRUPT };

    public void Dispose() => raw.sqlite3_progress_handler(connection.Handle, 0, null, null);
}
