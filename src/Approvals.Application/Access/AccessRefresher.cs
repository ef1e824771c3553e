using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Access;

/// <summary>Refreshes the access cache every second, and when another node signals a change.</summary>
public sealed class AccessRefresher(AccessCache cache, ILogger<AccessRefresher> log) : IReconciler
{
    private bool isFailing;

    public string Name => AccessCache.Signal;

    /// <summary>Shorter after a failure, so that the first refresh after a failover comes soon.</summary>
    public TimeSpan Interval => TimeSpan.FromMilliseconds(isFailing ? 200 : 1000);

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        try
        {
            await cache.RefreshAsync().WaitAsync(cancellationToken);
            isFailing = false;
        }
        catch (JournalException failure)
        {
            // Rethrowing would start a backoff, which would delay the first refresh after a failover.
            if (!isFailing)
                log.LogWarning("Could not check for permission changes; retrying until it succeeds: {Reason}", failure.Message);
            isFailing = true;
        }
    }
}
