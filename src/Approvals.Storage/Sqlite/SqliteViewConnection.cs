using System.Data.Common;
using Approvals.Application.Audit;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

internal sealed class SqliteViewConnection(SqliteDatabase database) : IJournalViewConnection, IDisposable
{
    public bool IsPostgres => false;

    /// <remarks>The read journal starts a transaction for each query, which would take the write lock unless the file is opened read-only.</remarks>
    public string ConnectionString { get; } = new SqliteConnectionStringBuilder(database.ReaderConnectionString) { Pooling = true }.ConnectionString;

    public DbConnection Create() => new SqliteConnection(ConnectionString);

    public void Dispose()
    {
        using var connection = new SqliteConnection(ConnectionString);
        SqliteConnection.ClearPool(connection);
    }
}
