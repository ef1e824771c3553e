using Approvals.Application.Deliveries;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>Hours pass in seconds, because SQLite takes its time from the virtual clock of the test.</summary>
[Trait("Tier", "CI")]
public sealed class RetentionSweeperTests : IAsyncLifetime
{
    private static readonly TimeSpan Kept = TimeSpan.FromHours(5);

    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 31, 9, 30, 0, TimeSpan.Zero));
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(DatabaseOptions.Sqlite);
        node = await DeliveryNode.StartAsync(database, new ChannelsOptions { Retention = Kept }, [], time, services => services.AddHostedService<RetentionSweeper>());
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    public async Task Notifications_are_deleted_after_the_retention_time_unless_their_approval_is_pending()
    {
        var request = SomeRequests.OfAnn("in-app") with { TimeoutMs = null };
        var started = time.GetUtcNow();
        var (decided, waiting) = (Guid.CreateVersion7(started), Guid.CreateVersion7(started));
        foreach (var id in new[] { decided, waiting })
            await node.AskAsync(id, Some.Create(request));
        await node.AskAsync(decided, Some.Cancel());
        await PassAsync(TimeSpan.FromMilliseconds(100), log => log.Count > 0 && log.All(delivery => delivery.Status != DeliveryStatus.Pending));

        await PassAsync(TimeSpan.FromMinutes(15), log => log.Count == 0);
        (time.GetUtcNow() - started).ShouldBeGreaterThan(Kept);
        (await node.LogAsync(waiting)).ShouldNotBeEmpty();

        Task PassAsync(TimeSpan step, Func<IReadOnlyList<DeliveryRecord>, bool> until) => Eventually.Async(
            async () =>
            {
                if (until(await node.LogAsync(decided)))
                    return true;
                time.Advance(step);
                return false;
            },
            TimeSpan.FromSeconds(60));
    }
}
