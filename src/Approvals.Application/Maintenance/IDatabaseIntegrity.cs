namespace Approvals.Application.Maintenance;

/// <summary>Checks that the database is intact and accepts writes. Both checks work while another process runs the server.</summary>
public interface IDatabaseIntegrity
{
    /// <summary>Returns one sentence per finding. On SQLite this reads the whole file, so do not call it for each request.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database cannot be read for another reason.</exception>
    Task<IReadOnlyList<string>> FindDamageAsync(CancellationToken cancellationToken);

    /// <summary>Returns the reason why writes fail, such as a full disk, or null if there is none. This check is cheap.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<string?> FindWriteObstacleAsync(CancellationToken cancellationToken);
}
