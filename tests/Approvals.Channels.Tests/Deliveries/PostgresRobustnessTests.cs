using Approvals.Application.Cluster;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Deliveries;

[Trait("Tier", "CI")]
public sealed class PostgresRobustnessTests() : RobustnessTests(DatabaseOptions.Postgres)
{
    [Fact]
    public async Task Two_nodes_together_send_each_message_once()
    {
        var (left, right) = (new FakeChannel("webhook") { IsForPeople = false }, new FakeChannel("webhook") { IsForPeople = false });
        var first = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient }, left);
        var second = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient }, right);
        var ids = (await CreateAsync(first, 100, SomeRequests.OfAnn("webhook"))).Concat(await CreateAsync(second, 100, SomeRequests.OfAnn("webhook"))).ToList();
        foreach (var id in ids)
            await first.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }]);
        left.Messages.Concat(right.Messages).Select(message => message.ApprovalId).Order().ShouldBe(ids.Order());
    }

    [Fact]
    public async Task Node_without_shards_waits_between_its_polls()
    {
        var (shards, time) = (new NoShards(), new FakeTimeProvider(TimeProvider.System.GetUtcNow()));
        await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient }, time, services => services.AddSingleton<IShards>(shards));
        await AdvanceUntilAsync(reads: 4);
        (await AdvanceUntilAsync(shards.Reads + 100)).ShouldBeGreaterThan(10);

        // Returns how many poll intervals have passed.
        async Task<int> AdvanceUntilAsync(int reads)
        {
            var intervals = 0;
            await Eventually.Async(() =>
            {
                time.Advance(DeliveryNode.Patient.PollInterval);
                intervals++;
                return shards.Reads >= reads;
            });
            return intervals;
        }
    }

    private sealed class NoShards : IShards
    {
        private int reads;

        public int Reads => Volatile.Read(ref reads);

        public IReadOnlyList<short> Unhosted => [];

        public IReadOnlyList<short> Hosted
        {
            get
            {
                Interlocked.Increment(ref reads);
                return [];
            }
        }
    }
}
