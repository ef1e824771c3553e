namespace Approvals.Application.Cluster;

/// <summary>
/// Keeps older versions of the program away from what they would misread. They work on the same database during an upgrade, and ignore what they do not know:
/// who may not decide, and until when an approval counts.
/// </summary>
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

    /// <summary>Like <see cref="IsOneRunningAsync"/>, for frequent calls. The answer can be a second old.</summary>
    Task<bool> WasOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) => IsOneRunningAsync(feature, cancellationToken);
}
