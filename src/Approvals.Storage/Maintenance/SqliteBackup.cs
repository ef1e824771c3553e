using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Maintenance;

/// <summary>Copies a SQLite database while the service runs. The file alone would lack what is in the write-ahead log, or mix two states.</summary>
public static class SqliteBackup
{
    /// <exception cref="SchemaException">There is no such database, or the file exists.</exception>
    public static void Write(DatabaseOptions options, string path)
    {
        if (options.Provider != DatabaseOptions.Sqlite)
            throw new SchemaException("This command supports only SQLite. For PostgreSQL, use pg_dump or pg_basebackup.");
        using var database = new SqliteDatabase(options.ConnectionString, TimeProvider.System);
        if (!database.Exists)
            throw new SchemaException("Database not found. Check Database:ConnectionString and the working directory.");
        if (File.Exists(path))
            throw new SchemaException($"{path} already exists. Choose a different file name.");
        SqliteDatabase.CreateFile(path);
        using var source = new SqliteConnection(database.ReaderConnectionString);
        using var target = new SqliteConnection(new SqliteConnectionStringBuilder { DataSource = path, Pooling = false }.ConnectionString);
        source.Open();
        target.Open();
        // All pages in one step, so that they are of one moment. The service goes on writing into its log meanwhile.
        source.BackupDatabase(target);
    }
}
