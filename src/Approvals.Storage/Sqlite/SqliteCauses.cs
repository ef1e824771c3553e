using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace Approvals.Storage.Sqlite;

/// <summary>Finds the cause behind SQLite's errors, which say little more than "disk I/O error" or "unable to open".</summary>
internal static class SqliteCauses
{
    private static readonly byte[] Probe = new byte[256 * 1024];

    public static bool IsDamage(Exception fault) => fault is SqliteException { SqliteErrorCode: raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB };

    /// <summary>True for the errors that a full disk or a missing permission can cause.</summary>
    public static bool IsFileError(Exception fault) => fault
        is SqliteException { SqliteErrorCode: raw.SQLITE_FULL or raw.SQLITE_READONLY or raw.SQLITE_CANTOPEN or raw.SQLITE_IOERR }
        or IOException
        or UnauthorizedAccessException;

    public static string Describe(string path, Exception fault)
    {
        if (IsDamage(fault))
            return $"The database {path} is damaged. Run 'doctor' for details, and 'db restore' to restore a backup. {fault.Message}";
        return ExplainRefusedWrite(path, fault) ?? "SQLite is not responding: " + fault.Message;
    }

    /// <summary>Returns null unless the fault was caused by a full disk, or by a database that is read-only.</summary>
    public static string? ExplainRefusedWrite(string path, Exception fault)
    {
        if (IsFileError(fault) && FindWriteObstacle(path) is { } obstacle)
            return obstacle;
        var isRefused = fault is SqliteException { SqliteErrorCode: raw.SQLITE_FULL or raw.SQLITE_READONLY };
        return isRefused ? "SQLite cannot write: " + fault.Message : null;
    }

    /// <summary>Checks that the database's files are writable, and that its folder accepts a new file. Takes no lock.</summary>
    public static string? FindWriteObstacle(string path)
    {
        var file = SqliteFiles.Resolve(path);
        var folder = Path.GetDirectoryName(file)!;
        while (!Directory.Exists(folder) && Path.GetDirectoryName(folder) is { } parent)
            folder = parent;
        if (FindFolderObstacle(folder) is { } obstacle)
            return obstacle;
        string[] files = [.. SqliteFiles.Of(file), SqliteFiles.LockOf(path)];
        return Array.Find(files, one => File.Exists(one) && !NativeFiles.IsWritable(one)) is { } denied
            ? $"The user {Environment.UserName} cannot write to the file {denied}. Check its owner and permissions."
            : null;
    }

    private static string? FindFolderObstacle(string folder)
    {
        try
        {
            var name = Path.Combine(folder, $".approvals-probe-{Guid.NewGuid():N}");
            using var probe = File.OpenHandle(name, FileMode.CreateNew, FileAccess.Write, FileShare.None, FileOptions.DeleteOnClose);
            RandomAccess.Write(probe, Probe, fileOffset: 0);
            return null;
        }
        catch (IOException fault) when (IsDiskFull(fault))
        {
            return $"The disk that holds {folder} is full. Free up space.";
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            var reason = fault.GetBaseException().Message.Split(" : ")[0].TrimEnd('.');
            return $"The user {Environment.UserName} cannot write to the folder {folder} ({reason}). "
                + "Check the folder's owner and permissions, and that its volume is not mounted read-only.";
        }
    }

    /// <summary>ENOSPC, EDQUOT on Linux, and ERROR_DISK_FULL on Windows.</summary>
    private static bool IsDiskFull(IOException fault) => fault.HResult is 28 or 122 or unchecked((int)0x80070070);
}
