namespace Approvals.Application.Maintenance;

/// <summary>Derived data that is rebuilt after an upgrade, while the service runs. Any node can continue an interrupted rebuild.</summary>
public interface IRebuild
{
    /// <summary>How often a running node looks for new work; null if work arises only before the node starts.</summary>
    TimeSpan? CheckInterval => null;

    /// <summary>Null if there is nothing to rebuild.</summary>
    Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken);

    /// <summary>Does the next part of the work and stores the progress.</summary>
    Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken);
}
