namespace Approvals.Application.Cluster;

/// <summary>Keeps the previous release away from data that it would misread. It uses the same database during a rolling upgrade.</summary>
public interface IOlderVersions
{
    /// <summary>Once this has returned, no version without the feature starts on the database any more.</summary>
    /// <remarks>Only <see cref="SchemaGuard"/> calls this.</remarks>
    /// <exception cref="OlderVersionException">A node of such a version is up.</exception>
    /// <exception cref="Journal.JournalUnavailableException">The database did not answer.</exception>
    Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken);

    /// <summary>True if a node of a version without the feature is running. It does not prevent such a version from starting.</summary>
    /// <exception cref="Journal.JournalUnavailableException">The database is unavailable.</exception>
    Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken);
}
