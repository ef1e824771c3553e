using Approvals.Actors.Timers;
using Approvals.Application.Timers;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Storage;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

public sealed class AdaptiveDelayTests
{
    [Fact]
    [Trait("Tier", "CI")]
    public async Task Overdue_deadlines_slow_deliveries_down_but_never_stop_them()
    {
        var database = await Databases.NewAsync(DatabaseOptions.Sqlite);
        var webhook = new FakeChannel("webhook") { IsForPeople = false };
        var options = new ChannelsOptions { Delivery = DeliveryNode.Patient with { BatchSize = 4 } };
        await using (var node = await DeliveryNode.StartAsync(database, options, [webhook], change: WithoutDueProcessor))
        {
            var due = node.Services.GetRequiredService<DueQueue>();
            for (var i = 0; i < 17; i++)
                due.Enqueue(new DueTimer(Guid.CreateVersion7(), default));
            due.HasBacklog.ShouldBeTrue();
            foreach (var id in await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => node.CreateAsync(SomeRequests.OfAnn("webhook")))))
                await node.LogAsync(id, all => all.Any(delivery => delivery is { Channel: "webhook", Status: DeliveryStatus.Sent }));
            due.HasBacklog.ShouldBeTrue();
        }

        Databases.Remove(database);
    }

    private static void WithoutDueProcessor(IServiceCollection services) =>
        services.Remove(services.Single(service => service.ImplementationType == typeof(DueProcessor)));
}
