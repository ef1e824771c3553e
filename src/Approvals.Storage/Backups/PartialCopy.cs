using Approvals.Storage.Migrations;
using Approvals.Storage.Restores;
using Approvals.Storage.Sqlite;
using Dapper;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Approvals.Storage.Backups;

/// <summary>A copy of a database under a temporary name. Disposing it deletes the file, unless it has been given its final name.</summary>
internal sealed class PartialCopy : IDisposable
{
    public const string Suffix = ".approvals-partial";

    private const int PagesPerStep = 1024;

    private readonly string target;

    /// <summary>Holds a shared lock, which distinguishes the file from the leftover of a killed process.</summary>
    private readonly FileStream guard;

    public PartialCopy(string target)
    {
        this.target = target;
        FilePath = Path.Combine(Path.GetDirectoryName(target)!, $"{Guid.NewGuid():N}{Suffix}");
        SqliteDatabase.CreateFile(FilePath);
        guard = new FileStream(FilePath, FileMode.OpenOrCreate, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
    }

    public string FilePath { get; }

    /// <summary>Deletes the copies in a folder that no running process is writing.</summary>
    public static void RemoveLeftovers(string folder, BackupObserver observer)
    {
        foreach (var file in Directory.GetFiles(folder, "*" + Suffix))
        {
            try
            {
                new FileStream(file, FileMode.Open, FileAccess.ReadWrite, FileShare.None, 1, FileOptions.DeleteOnClose).Dispose();
                observer.Warning($"Removed {file}, an unfinished copy left by a backup or restore that was killed.");
            }
            catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
            {
                // The file belongs to a running backup, or to another user.
            }
        }
    }

    /// <summary>Copies one snapshot of the source, which a server can keep writing, and syncs the copy to disk.</summary>
    public void Fill(SqliteConnection source, BackupObserver observer, CancellationToken cancellationToken)
    {
        using (var snapshot = source.BeginTransaction(deferred: true))
        {
            // The first read starts the snapshot. Without it, each write of the server would restart the copy.
            source.ExecuteScalar<long>("SELECT count(*) FROM sqlite_master", transaction: snapshot);
            CopyPages(source, observer, cancellationToken);
        }

        using var file = File.OpenHandle(FilePath, FileMode.Open, FileAccess.Write, FileShare.ReadWrite);
        RandomAccess.Write(file, [1, 1], BackupFile.FormatVersionsOffset);
        RandomAccess.FlushToDisk(file);
    }

    /// <summary>A server that starts on the marked copy records an incomplete restore.</summary>
    public void MarkAsBackup()
    {
        using var copy = OpenForWriting();
        RestoreRows.MarkAsBackup(copy, TimeProvider.System.GetUtcNow());
    }

    /// <summary>The mark describes only the original. Using the copy is a restore, which checks for lost changes itself.</summary>
    /// <returns>True if the original is retired.</returns>
    public bool RemoveRetirement()
    {
        using var copy = OpenForWriting();
        return copy.Execute(RetirementMark.DeleteSql) > 0;
    }

    /// <summary>Changes the copy before it gets its name, so that no server can open it without the restrictions.</summary>
    /// <param name="previous">The file of the previous database; null to only record the restore.</param>
    public async Task<CarryOverResult> CarryOverAsync(
        CarryOver carryOver, string? previous, IEnumerable<string> earlierFiles, BackupObserver observer)
    {
        // On network file systems, SQLite's locks would conflict with the guard.
        await guard.DisposeAsync();
        var settings = new SqliteConnectionStringBuilder { DataSource = FilePath };
        var options = new DatabaseOptions { ConnectionString = settings.ConnectionString };
        var result = await carryOver.RunAsync(options, previous, earlierFiles, observer.Progress, CancellationToken.None);
        await using var connection = SqliteFiles.Open(SqliteFiles.UriOf(FilePath, "mode=rw"), SqliteOpenMode.ReadWrite);
        // Only the main file is renamed, so it must contain the write-ahead log.
        if (await connection.ExecuteScalarAsync<string>("PRAGMA journal_mode=DELETE") != "delete")
            throw new IOException($"{FilePath} is still in use.");
        return result;
    }

    /// <exception cref="IOException">The target exists.</exception>
    public void Publish()
    {
        File.Move(FilePath, target, overwrite: false);
        NativeFiles.SyncFolder(Path.GetDirectoryName(target)!);
    }

    public void Dispose()
    {
        guard.Dispose();
        foreach (var file in SqliteFiles.Of(FilePath).Append(SqliteFiles.LockOf(FilePath)))
            File.Delete(file);
    }

    /// <summary>
    /// On network file systems, SQLite's locks would conflict with the guard. A failed copy is deleted, so it needs no journal.
    /// </summary>
    private SqliteConnection OpenForWriting()
    {
        var copy = SqliteFiles.Open(SqliteFiles.UriOf(FilePath, "nolock=1"), SqliteOpenMode.ReadWrite);
        copy.Execute("PRAGMA journal_mode=OFF; PRAGMA synchronous=FULL");
        return copy;
    }

    private void CopyPages(SqliteConnection source, BackupObserver observer, CancellationToken cancellationToken)
    {
        using var copy = OpenForWriting();
        var pageSize = source.ExecuteScalar<long>("PRAGMA page_size");
        using var backup = raw.sqlite3_backup_init(copy.Handle, "main", source.Handle, "main");
        if (backup.IsInvalid)
            SqliteException.ThrowExceptionForRC(raw.sqlite3_errcode(copy.Handle), copy.Handle);
        int result;
        while ((result = raw.sqlite3_backup_step(backup, PagesPerStep)) == raw.SQLITE_OK)
        {
            cancellationToken.ThrowIfCancellationRequested();
            var total = raw.sqlite3_backup_pagecount(backup) * pageSize;
            var copied = total - (raw.sqlite3_backup_remaining(backup) * pageSize);
            observer.Progress(copied >> 20, $"of {total >> 20} MiB copied");
        }

        if (result != raw.SQLITE_DONE)
            throw new SqliteException($"SQLite Error {result}: '{raw.sqlite3_errstr(result).utf8_to_string()}'.", result & 0xFF);
    }
}
