using System.Data.Common;
using Approvals.Application.Journal;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>Limits how long a read waits for its connection and how long it runs, and stops it when its caller has left.</summary>
internal sealed class SqliteReportPool(ISqlPool inner, TimeSpan limit, TimeProvider time) : ISqlPool
{
    public Task<T> ReadAsync<T>(Func<DbConnection, Task<T>> read, CancellationToken cancellationToken)
    {
        var queuedAt = time.GetTimestamp();
        return inner.ReadAsync(
            connection => time.GetElapsedTime(queuedAt) < limit
                ? ReadInTimeAsync((SqliteConnection)connection, read, cancellationToken)
                : throw new JournalOverloadedException("Timed out waiting for other reports to finish."),
            cancellationToken);
    }

    public Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> write, CancellationToken cancellationToken) =>
        inner.WriteAsync(write, cancellationToken);

    public Task<T> TransactionAsync<T>(Func<DbConnection, Task<T>> work, CancellationToken cancellationToken) =>
        inner.TransactionAsync(work, cancellationToken);

    private async Task<T> ReadInTimeAsync<T>(SqliteConnection connection, Func<DbConnection, Task<T>> read, CancellationToken token)
    {
        var startedAt = time.GetTimestamp();
        using var stop = new SqliteInterruption(connection, () => token.IsCancellationRequested || time.GetElapsedTime(startedAt) >= limit);
        try
        {
            return await read(connection);
        }
        catch (SqliteException fault) when (SqliteInterruption.Caused(fault))
        {
            token.ThrowIfCancellationRequested();
            throw new JournalUnavailableException("The report exceeded its time limit.", new QueryCanceledException(fault));
        }
    }

    /// <summary>Has the SQLSTATE of PostgreSQL's statement timeout, so that callers treat both databases alike.</summary>
    private sealed class QueryCanceledException(Exception inner) : DbException(inner.Message, inner)
    {
        public override string SqlState => "57014";
    }
}
