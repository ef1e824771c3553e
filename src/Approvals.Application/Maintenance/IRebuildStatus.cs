namespace Approvals.Application.Maintenance;

/// <summary>Reports the derived data that is still being rebuilt after an upgrade.</summary>
public interface IRebuildStatus
{
    /// <summary>The unfinished rebuilds. Empty until the schema has been migrated.</summary>
    Task<IReadOnlyList<PendingRebuild>> PendingAsync(CancellationToken cancellationToken);

    /// <summary>Null if every request that needed it could be rebuilt. The schema must be current.</summary>
    Task<UnverifiedRequests?> UnverifiedAsync(CancellationToken cancellationToken);
}
