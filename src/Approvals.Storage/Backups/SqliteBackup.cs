using Approvals.Application.Journal;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Backups;

/// <summary>Copies a SQLite database while the server runs. A file with the requested name is always complete and verified.</summary>
public static class SqliteBackup
{
    /// <exception cref="SchemaException">The backup failed, and left no file.</exception>
    public static void Write(DatabaseOptions options, string path, BackupObserver observer, CancellationToken cancellationToken)
    {
        if (options.Provider != DatabaseOptions.Sqlite)
            throw new SchemaException("This command supports only SQLite. For PostgreSQL, use pg_dump or pg_basebackup.");
        using var database = new SqliteDatabase(options.ConnectionString, TimeProvider.System);
        if (database.UnfinishedRestore is { } unfinished)
            throw new SchemaException(unfinished);
        if (!database.Exists)
            throw new SchemaException(SchemaDifference.NotFound);
        var target = Path.GetFullPath(path);
        CheckTarget(target, database.FilePath);
        using var source = Open(database.FilePath);
        using var copy = VerifiedCopy.Create(source, target, isBackup: true, observer, cancellationToken);
        copy.Publish();
    }

    private static void CheckTarget(string target, string database)
    {
        if (Directory.Exists(target))
            throw new SchemaException($"{target} is a folder. Add a file name.");
        // SQLite would apply a leftover write-ahead log to the new file.
        if (Array.Find(SqliteFiles.Of(target), File.Exists) is { } existing)
            throw new SchemaException($"{existing} already exists. Choose a different file name.");
        if (target.EndsWith(PartialCopy.Suffix, StringComparison.Ordinal) || SqliteFiles.Of(database).Contains(target))
            throw new SchemaException($"The name {target} is reserved for temporary files. Choose a different file name.");
        if (Path.GetDirectoryName(target) is var folder && !Directory.Exists(folder))
            throw new SchemaException($"The folder {folder} does not exist.");
    }

    private static SqliteConnection Open(string database)
    {
        try
        {
            return SqliteFiles.OpenLive(database);
        }
        catch (SqliteException fault)
        {
            throw new SchemaException(SqliteCauses.Describe(database, fault), fault);
        }
    }
}
