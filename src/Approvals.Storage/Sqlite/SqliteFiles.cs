using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

/// <summary>The files that make up a SQLite database, and connections to them outside the pools.</summary>
internal static class SqliteFiles
{
    /// <summary>The database file, followed by the files that SQLite keeps next to it. Not all of them need to exist.</summary>
    public static string[] Of(string path) => [path, path + "-wal", path + "-shm", path + "-journal"];

    /// <summary>Follows a symbolic link, because SQLite keeps the write-ahead log next to the link's target.</summary>
    public static string Resolve(string path) =>
        new FileInfo(path).LinkTarget is null ? Path.GetFullPath(path) : File.ResolveLinkTarget(path, returnFinalTarget: true)!.FullName;

    /// <summary>The folder that exists only while a restore replaces the database, or after it was interrupted.</summary>
    public static string RestoreFolderOf(string path) => Resolve(path) + ".restoring";

    /// <summary>Version 0.6.0 retired a database by creating this file, after a copy to PostgreSQL.</summary>
    public static string MoveMarkerOf(string path) => Resolve(path) + ".moved";

    /// <summary>The file that a process locks while it uses the database. It stays when the process exits.</summary>
    public static string LockOf(string path) => path + ".lock";

    /// <summary>Does not open the file, because SQLite would delete the write-ahead log of an empty one.</summary>
    public static bool IsMissingOrEmpty(string path) => new FileInfo(Resolve(path)) is { Exists: false } or { Length: 0 };

    public static bool HasLog(string path) => new FileInfo(Resolve(path) + "-wal") is { Exists: true, Length: > 0 };

    /// <summary>Opens a database that a server may be using.</summary>
    public static SqliteConnection OpenLive(string path) => Open(UriOf(path, "mode=ro"), SqliteOpenMode.ReadOnly);

    /// <summary>Opens a database that nothing writes. Without a write-ahead log, this creates no files and needs no locks.</summary>
    public static SqliteConnection OpenAtRest(string path) =>
        HasLog(path) ? OpenLive(path) : Open(UriOf(path, "immutable=1"), SqliteOpenMode.ReadOnly);

    public static string UriOf(string path, string parameters)
    {
        var segments = Path.GetFullPath(path).Split(Path.DirectorySeparatorChar, StringSplitOptions.RemoveEmptyEntries);
        return $"file:///{string.Join('/', segments.Select(Uri.EscapeDataString))}?{parameters}";
    }

    public static SqliteConnection Open(string uri, SqliteOpenMode mode)
    {
        var settings = new SqliteConnectionStringBuilder { DataSource = uri, Mode = mode, Pooling = false };
        var connection = new SqliteConnection(settings.ConnectionString);
        try
        {
            connection.Open();
            return connection;
        }
        catch (Exception)
        {
            connection.Dispose();
            throw;
        }
    }
}
