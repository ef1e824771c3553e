namespace Approvals.Storage.Sqlite;

/// <summary>
/// Allows a new SQLite database only at a path that was never used. A new database has no policies and binds no configured key, so it must
/// never silently replace a lost one. Every release leaves its lock file behind, which shows that the path was used.
/// </summary>
internal sealed class SqliteFirstUse(string path)
{
    private bool isFirstUse;

    /// <summary>Exists from the first lock until the schema is committed, so that an interrupted first start can be repeated.</summary>
    private string Marker => path + ".creating";

    /// <summary>Call this before taking the lock, which leaves a trace itself.</summary>
    public bool IsUnused() => isFirstUse || File.Exists(Marker) || FindTraces().Count == 0;

    public void Begin()
    {
        isFirstUse = true;
        if (SqliteFiles.IsMissingOrEmpty(path))
            File.WriteAllBytes(Marker, []);
    }

    public void Complete()
    {
        isFirstUse = false;
        File.Delete(Marker);
    }

    /// <summary>Call this if the database has no schema.</summary>
    /// <exception cref="SchemaException">The path was used before.</exception>
    public void RequireUnused()
    {
        if (IsUnused())
            return;
        throw new SchemaException(
            $"The database {path} is {(File.Exists(path) ? "empty" : "missing")}, but it was used before. "
            + "Put the file back, or restore a backup with 'db restore FILE'. "
            + $"To start a new installation without the earlier policies and requests, delete {string.Join(" and ", FindTraces())}.");
    }

    private List<string> FindTraces() =>
        [.. SqliteFiles.Of(SqliteFiles.Resolve(path)).Skip(1).Prepend(SqliteFiles.LockOf(path)).Where(File.Exists)];
}
