using System.Globalization;
using Approvals.Application.Journal;
using Approvals.Storage.Migrations;
using Approvals.Storage.Sqlite;

namespace Approvals.Storage.Backups;

/// <summary>Replaces a SQLite database with a verified copy of a backup, and keeps the previous database.</summary>
/// <remarks>
/// Several files cannot be moved atomically. They move into a folder whose existence prevents startup, and renaming that folder is the
/// last step. A restore that is killed therefore never leaves a server with half a database, and the next restore continues its work.
/// </remarks>
public static class SqliteRestore
{
    private const string ListName = "redo.txt";

    /// <summary>This file shows that the mark on the previous database is from the unfinished restore, whose copy was never used.</summary>
    private const string OwnMarkName = "retiring";

    private const string KeptSuffix = ".before-restore";

    /// <param name="cancellationToken">Takes effect only until the first file moves.</param>
    /// <exception cref="SchemaException">The backup is unusable or a server is running. Nothing was changed.</exception>
    public static async Task<RestoreResult> RunAsync(
        DatabaseOptions options, string backup, CarryOver carryOver, BackupObserver observer, CancellationToken cancellationToken)
    {
        if (options.Provider != DatabaseOptions.Sqlite)
            throw new SchemaException("This command supports only SQLite. For PostgreSQL, use pg_restore and then 'db carry-over'.");
        using var database = new SqliteDatabase(options.ConnectionString, TimeProvider.System);
        var path = SqliteFiles.Resolve(database.FilePath);
        BackupFile.Check(backup);
        await LockAsync(database, cancellationToken);
        using var copy = Copy(backup, path, observer, cancellationToken);
        await using (var connection = SqliteFiles.OpenAtRest(copy.FilePath))
            await Migration.CompareAsync(connection, database.Dialect, cancellationToken);
        cancellationToken.ThrowIfCancellationRequested();
        return await ReplaceAsync(path, options.Locate(), copy, carryOver, observer);
    }

    private static async Task LockAsync(SqliteDatabase database, CancellationToken cancellationToken)
    {
        try
        {
            await database.LockAsync(cancellationToken);
        }
        catch (SchemaException taken) when (SqliteDatabase.IsLockConflict(taken.InnerException))
        {
            throw new SchemaException($"{database.FilePath} is in use by another process. Stop the server before you restore.", taken);
        }
    }

    private static PartialCopy Copy(string backup, string path, BackupObserver observer, CancellationToken cancellationToken)
    {
        using var source = SqliteFiles.OpenAtRest(backup);
        if (File.Exists(path) && NativeFiles.IsWritable(path))
        {
            // SQLite resolves every symbolic link in the names that it reports.
            using var current = SqliteFiles.OpenLive(path);
            if (current.DataSource == source.DataSource)
                throw new SchemaException($"{backup} is the configured database itself. Name a backup file.");
        }

        return VerifiedCopy.Create(source, path, isBackup: false, observer, cancellationToken);
    }

    private static async Task<RestoreResult> ReplaceAsync(
        string path, DatabaseLocation location, PartialCopy copy, CarryOver carryOver, BackupObserver observer)
    {
        var folder = SqliteFiles.RestoreFolderOf(path);
        if (Directory.Exists(folder))
        {
            observer.Warning("Continuing a restore that was interrupted.");
        }
        else if (!Array.Exists(SqliteFiles.Of(path), File.Exists))
        {
            var recorded = await copy.CarryOverAsync(carryOver, previous: null, earlierFiles: [], observer);
            copy.Publish();
            File.Delete(SqliteFiles.MoveMarkerOf(path));
            return new RestoreResult(path, PreviousFolder: null, Redo: null, RedoFile: null) { CarryOver = recorded };
        }

        var previous = Path.Combine(folder, Path.GetFileName(path));
        // If both exist, the interrupted restore had already put its copy in place.
        MoveFiles(path, File.Exists(previous) && File.Exists(path) ? UnusedName(Path.Combine(folder, "interrupted")) : folder);
        var ownMark = Path.Combine(folder, OwnMarkName);
        if (File.Exists(ownMark))
            await DatabaseRetirement.TryReactivateFileAsync(previous, CancellationToken.None);
        var carried = await copy.CarryOverAsync(carryOver, previous, FindReplacedFiles(path), observer);
        copy.Publish();
        var redo = carried.IsComplete
            ? carried.Lost!
            : LostChanges.Find(previous, path, observer.StartStep("comparing with the previous database")).WithLostRuns(carried.LostRuns);
        var isSaved = TrySave(redo.Lines(int.MaxValue), Path.Combine(folder, ListName));
        // No server starts on the restored file until the folder is renamed.
        carried = carried with { Retirement = await RetireAsync(previous, location, ownMark) };
        var kept = UnusedName(path + KeptSuffix);
        Directory.Move(folder, kept);
        NativeFiles.SyncFolder(Path.GetDirectoryName(path)!);
        File.Delete(Path.Combine(kept, OwnMarkName));
        return new RestoreResult(path, kept, redo, isSaved ? Path.Combine(kept, ListName) : null) { CarryOver = carried };
    }

    private static async Task<RetirementResult?> RetireAsync(string previous, DatabaseLocation successor, string ownMark)
    {
        if (await DatabaseRetirement.IsFileRetiredAsync(previous, CancellationToken.None) is false)
            TrySave([], ownMark);
        return await DatabaseRetirement.RetireFileAsync(previous, successor, CancellationToken.None);
    }

    /// <summary>The databases that earlier restores have moved aside, newest first.</summary>
    private static IEnumerable<string> FindReplacedFiles(string path) => Directory.GetDirectories(Path.GetDirectoryName(path)!)
        .Where(folder => folder.StartsWith(path + KeptSuffix, StringComparison.Ordinal))
        .OrderDescending(StringComparer.Ordinal)
        .Select(folder => Path.Combine(folder, Path.GetFileName(path)))
        .Where(File.Exists);

    /// <summary>The database file moves first, so that no reader can open it without its write-ahead log.</summary>
    private static void MoveFiles(string path, string folder)
    {
        if (OperatingSystem.IsWindows())
            Directory.CreateDirectory(folder);
        else
            Directory.CreateDirectory(folder, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        NativeFiles.SyncFolder(Path.GetDirectoryName(folder)!);
        foreach (var file in SqliteFiles.Of(path).Append(SqliteFiles.MoveMarkerOf(path)).Where(File.Exists))
            File.Move(file, Path.Combine(folder, Path.GetFileName(file)), overwrite: false);
        NativeFiles.SyncFolder(folder);
        NativeFiles.SyncFolder(Path.GetDirectoryName(path)!);
    }

    private static string UnusedName(string prefix)
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"{prefix}-{TimeProvider.System.GetUtcNow():yyyyMMdd'T'HHmmss'Z'}");
        var unused = name;
        for (var number = 2; Path.Exists(unused); number++)
            unused = $"{name}-{number}";
        return unused;
    }

    private static bool TrySave(IEnumerable<string> lines, string file)
    {
        try
        {
            File.WriteAllLines(file, lines);
            return true;
        }
        catch (IOException)
        {
            // A full disk must not fail a restore that has succeeded. The command prints the whole list instead.
            return false;
        }
    }
}
