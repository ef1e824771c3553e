using Approvals.Application;
using Approvals.Application.Announcements;
using Approvals.Application.Callers;
using Approvals.Application.Lifecycle;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Timers;
using Microsoft.Extensions.Hosting;

namespace Approvals.Channels.Announcements;

/// <summary>Queues the announcements of policy changes and deactivations. Every node runs it, and the store accepts each once.</summary>
internal sealed class AnnouncementScheduler(
    IAnnouncementStore store,
    AnnouncementPlanner planner,
    ICurrentPolicies policies,
    Readiness readiness,
    BackgroundLoop loop,
    TimeProvider time,
    AdminApprovers? adminApprovers = null) : BackgroundService
{
    private const int BatchSize = 20;

    /// <summary>Differs from the class name because operators may search their logs for it.</summary>
    private const string LoopName = "NoticeScheduler";

    /// <summary>How often the cached policies are compared, which costs no query.</summary>
    private static readonly TimeSpan CheckInterval = TimeSpan.FromSeconds(1);

    private bool NotifiesAdmins => adminApprovers is { Principals.Count: > 0 };

    /// <summary>How often the database is read without a policy change, to find deactivations and the work of a stopped node.</summary>
    private TimeSpan PollInterval => TimeSpan.FromSeconds(NotifiesAdmins ? 2 : 15);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await loop.RunAsync(LoopName, RepeatAsync, stoppingToken);
    }

    private async Task RepeatAsync(CancellationToken cancellationToken)
    {
        long? handled = null;
        var polledAt = time.GetTimestamp();
        while (true)
        {
            var changes = (await policies.KnownAsync()).Changes;
            if (changes != handled || time.GetElapsedTime(polledAt) >= PollInterval)
            {
                await PlanAsync(cancellationToken);
                handled = changes;
                polledAt = time.GetTimestamp();
            }

            await Task.Delay(time.Align(CheckInterval), time, cancellationToken);
        }
    }

    private async Task PlanAsync(CancellationToken cancellationToken)
    {
        while (await store.FindUnplannedAsync(NotifiesAdmins, BatchSize, cancellationToken) is { Count: > 0 } changes)
        {
            foreach (var change in changes)
            {
                var announcement = await store.ReadAsync(change, cancellationToken);
                var deliveries = await planner.PlanAsync(announcement, adminApprovers?.Principals ?? [], cancellationToken);
                await store.PlanAsync(change, deliveries, cancellationToken);
            }
        }
    }
}
