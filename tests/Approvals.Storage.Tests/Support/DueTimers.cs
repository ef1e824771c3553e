using Approvals.Application.Cluster;
using Approvals.Application.Timers;

namespace Approvals.Storage.Tests.Support;

/// <summary>Creates queries for due timers.</summary>
internal static class DueTimers
{
    public static DueTimerQuery Everywhere(TimeSpan horizon) => In(Shard.All, horizon);

    public static DueTimerQuery In(IReadOnlyList<short> shards, TimeSpan horizon) => new()
    {
        Shards = shards,
        Horizon = horizon,
        Others = [],
        Overdue = TimeSpan.FromSeconds(5),
        From = null,
        Limit = 10 * Shard.Count,
    };
}
