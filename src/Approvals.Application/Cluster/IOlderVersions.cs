namespace Approvals.Application.Cluster;

/// <summary>Keeps the previous release away from data that it would misread. It uses the same database during a rolling upgrade.</summary>
public interface IOlderVersions
{
    /// <summary>Once this has returned, the previous release can no longer start on the database.</summary>
    /// <remarks>Only <see cref="SchemaGuard"/> calls this.</remarks>
    /// <exception cref="OlderVersionException">A node of that release is running.</exception>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task ShutOutAsync(CancellationToken cancellationToken);

    /// <summary>True if a node of the previous release is running. It does not prevent that release from starting.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<bool> IsOneRunningAsync(CancellationToken cancellationToken);
}
