using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>Hours pass in seconds, because SQLite takes its time from the virtual clock of the test.</summary>
public sealed class OutageTests : IAsyncLifetime
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 31, 9, 30, 0, TimeSpan.Zero));
    private readonly FakeChannel webhook = new("webhook") { IsForPeople = false };
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(DatabaseOptions.Sqlite);
        node = await DeliveryNode.StartAsync(database, new ChannelsOptions(), [webhook], time);
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Deliveries_are_all_sent_after_an_outage_of_three_hours()
    {
        webhook.Answer = (_, _) => FakeChannel.Later("connection refused");
        var started = time.GetUtcNow();
        // The requests have no deadline, because the timeout would decide them during the outage.
        var request = SomeRequests.OfAnn("webhook") with { TimeoutMs = null };
        var before = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => node.CreateAsync(request)));
        await PassAsync(TimeSpan.FromMinutes(3), () => time.GetUtcNow() - started > TimeSpan.FromHours(1.5));
        var during = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => node.CreateAsync(request)));
        await PassAsync(TimeSpan.FromMinutes(3), () => time.GetUtcNow() - started > TimeSpan.FromHours(3));

        webhook.Answer = (_, _) => FakeChannel.Delivered;
        var (recovered, failed) = (time.GetUtcNow(), webhook.Messages.Count);
        // Longer steps until the breaker asks, because the test takes a tenth of a second for each step.
        await PassAsync(TimeSpan.FromSeconds(5), () => webhook.Messages.Count > failed);
        foreach (var id in before.Concat(during))
            await PassAsync(TimeSpan.FromSeconds(1), async () => await node.LogAsync(id) is [{ Status: DeliveryStatus.Sent }]);
        (time.GetUtcNow() - recovered).ShouldBeLessThan(TimeSpan.FromMinutes(10), "the breaker asks again within five minutes, and hurries what waits");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Delivery_that_waits_alone_is_sent_within_minutes_after_a_short_outage()
    {
        webhook.Answer = (_, _) => throw new HttpRequestException(HttpRequestError.ConnectionError, "connection refused");
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { TimeoutMs = null });
        // After the fifth failure the schedule has a delay of an hour.
        await PassAsync(TimeSpan.FromSeconds(10), () => webhook.Messages.Count >= 5);

        webhook.Answer = (_, _) => FakeChannel.Delivered;
        var recovered = time.GetUtcNow();
        await PassAsync(TimeSpan.FromSeconds(10), async () => await node.LogAsync(id) is [{ Status: DeliveryStatus.Sent }]);
        (time.GetUtcNow() - recovered).ShouldBeLessThan(TimeSpan.FromMinutes(30), "during an outage the longest delay is five minutes");
    }

    private Task PassAsync(TimeSpan step, Func<bool> until) => PassAsync(step, () => Task.FromResult(until()));

    private Task PassAsync(TimeSpan step, Func<Task<bool>> until) => Eventually.Async(
        async () =>
        {
            if (await until())
                return true;
            time.Advance(step);
            return false;
        },
        TimeSpan.FromSeconds(60));
}
