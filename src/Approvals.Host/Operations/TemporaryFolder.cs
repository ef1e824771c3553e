using Approvals.Storage.Sqlite;

namespace Approvals.Host.Operations;

/// <summary>
/// Chooses one folder for all temporary files of the process: SQLite's sorts, evidence exports and ASP.NET Core's buffers. It is the
/// system's temporary folder if that is writable. Otherwise, as in a read-only container, it is the data folder.
/// </summary>
internal static class TemporaryFolder
{
    /// <summary>The folder of the default SQLite database. The container image has it with PostgreSQL too.</summary>
    private const string DefaultDataFolder = "data";

    private static string Variable => OperatingSystem.IsWindows() ? "TMP" : "TMPDIR";

    /// <summary>Call this before any database is opened.</summary>
    /// <param name="sqliteFile">Null if the database is not SQLite.</param>
    public static void Choose(string? sqliteFile)
    {
        if (IsWritable(Path.GetTempPath()))
            return;
        var folder = NearestExisting(Path.GetDirectoryName(sqliteFile) ?? DefaultDataFolder);
        if (!IsWritable(folder))
            return;
        Environment.SetEnvironmentVariable(Variable, folder);
        SqliteTemporaryFiles.StoreIn(folder);
    }

    /// <returns>Null if the chosen folder is writable.</returns>
    public static string? FindProblem()
    {
        var folder = Path.GetTempPath();
        if (IsWritable(folder))
            return null;
        return $"Neither the temporary folder {folder} nor the data folder is writable, so large evidence exports will fail. "
            + $"Mount a writable folder at {folder}, or set {Variable} to one.";
    }

    /// <summary>The data folder may not exist yet, and commands such as <c>doctor</c> must not create it.</summary>
    private static string NearestExisting(string path)
    {
        var folder = new DirectoryInfo(path);
        while (!folder.Exists && folder.Parent is not null)
            folder = folder.Parent;
        return folder.FullName;
    }

    private static bool IsWritable(string folder)
    {
        try
        {
            File.Create(Path.Combine(folder, Path.GetRandomFileName()), bufferSize: 1, FileOptions.DeleteOnClose).Dispose();
            return true;
        }
        catch (Exception fault) when (fault is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
