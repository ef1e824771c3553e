namespace Approvals.Application.Changes;

/// <summary>Compares what this node has in memory with the database, because other nodes change the database too. Each node calls it regularly.</summary>
public interface IReconciler
{
    /// <summary>Its name in the log, and in the signals of other nodes.</summary>
    string Name { get; }

    /// <summary>The time between two calls without a signal. By default 3 s, because what was taken from somebody must work on no node after 5 s.</summary>
    TimeSpan Interval => TimeSpan.FromSeconds(3);

    Task ReconcileAsync(CancellationToken cancellationToken);
}
