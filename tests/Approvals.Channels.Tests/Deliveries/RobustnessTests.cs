using Approvals.Application.Deliveries;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>Deliveries when receivers fail, hang or are many, and when nodes die, on both databases.</summary>
public abstract class RobustnessTests(string provider) : IAsyncLifetime
{
    private readonly FakeChannel email = new("email");
    private readonly FakeChannel webhook = new("webhook") { IsForPeople = false };
    private readonly List<DeliveryNode> nodes = [];
    private DatabaseOptions database = null!;

    private static RetryOptions Soon { get; } = new() { Schedule = [.. Enumerable.Repeat(TimeSpan.FromMilliseconds(20), 12)] };

    public async Task InitializeAsync() => database = await Databases.NewAsync(provider);

    public async Task DisposeAsync()
    {
        foreach (var node in nodes)
            await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    public async Task Receiver_that_fails_a_third_of_the_calls_receives_every_message()
    {
        var calls = 0;
        webhook.Answer = (_, _) => Interlocked.Increment(ref calls) % 10 is 0 or 3 or 6 ? FakeChannel.Later() : FakeChannel.Delivered;
        var node = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = Soon });
        var ids = await CreateAsync(node, 100, SomeRequests.OfAnn("webhook"));
        foreach (var id in ids)
            (await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }])).ShouldHaveSingleItem();
        webhook.Messages.GroupBy(message => message.ApprovalId).ShouldAllBe(same => same.Select(message => message.Id).Distinct().Count() == 1);
    }

    [Fact]
    public async Task Receiver_whose_answer_no_database_can_store_repeats_no_message_of_others()
    {
        webhook.Answer = (message, _) => message.Destination == "binary" ? FakeChannel.Later("invalid status line: '\u0015\u0003\0'" + new string('x', 70_000)) : FakeChannel.Delivered;
        var node = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = new RetryOptions { Schedule = [TimeSpan.FromMilliseconds(20)] } });
        var bad = await CreateAsync(node, 1, SomeRequests.OfAnn() with { Callback = "binary" });
        var good = await CreateAsync(node, 20, SomeRequests.OfAnn("webhook"));
        var failed = (await node.LogAsync(bad[0], all => all.Any(delivery => delivery.Status == DeliveryStatus.Failed))).Single(delivery => delivery.Channel == "webhook");
        failed.Attempts.ShouldBe(2);
        failed.LastError!.ShouldStartWith("invalid status line: '[U+0015][U+0003][U+0000]'xxx");
        failed.LastError!.Length.ShouldBeLessThan(1_100);
        foreach (var id in good)
            (await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }])).ShouldHaveSingleItem().Attempts.ShouldBe(1);
        webhook.Messages.Count(message => message.Destination != "binary").ShouldBe(20);
    }

    [Fact]
    public async Task Receiver_that_hangs_does_not_delay_other_receivers()
    {
        webhook.Answer = async (message, cancellationToken) =>
        {
            if (message.Destination == "slow")
                await Never.Async(cancellationToken);
            return new SendResult.Delivered();
        };
        // The calls that hang end only after this test, so the other messages arrive only if they wait for none of them.
        var node = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = Soon });
        await CreateAsync(node, 100, SomeRequests.OfAnn() with { Callback = "slow" });
        // A destination gets no further message while more than half of its places are taken.
        await Eventually.Async(() => webhook.Messages.Count(message => message.Destination == "slow") > DeliveryNode.Patient.PerDestination / 2);
        foreach (var id in await CreateAsync(node, 50, SomeRequests.OfAnn("webhook")))
            await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }]);
        webhook.Messages.Count(message => message.Destination == "slow").ShouldBeLessThanOrEqualTo(DeliveryNode.Patient.PerDestination, "none of their calls has ended");
    }

    [Fact]
    public async Task Delivery_of_a_dead_node_is_sent_again_by_another_node_with_the_same_id()
    {
        // The node crashes while it sends, so it writes no outcome for the delivery that it leased.
        MortalQueue? queue = null;
        var dead = new FakeChannel("email");
        dead.Answer = (_, _) =>
        {
            queue!.Crash();
            return FakeChannel.Delivered;
        };
        var first = await StartAsync(
            new ChannelsOptions { Delivery = DeliveryNode.Patient },
            services =>
            {
                var real = services.Last(service => service.ServiceType == typeof(IDeliveryQueue)).ImplementationType!;
                services.AddSingleton<IDeliveryQueue>(provider => queue = new MortalQueue((IDeliveryQueue)ActivatorUtilities.CreateInstance(provider, real)));
            },
            dead);
        var id = await first.CreateAsync(SomeRequests.OfAnn("email"));
        await Eventually.Async(() => !dead.Messages.IsEmpty);
        nodes.Remove(first);
        await first.DisposeAsync();
        await Databases.ExpireLeasesAsync(database);
        var second = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient }, email);
        (await second.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }])).ShouldHaveSingleItem();
        email.Messages.ShouldHaveSingleItem().Id.ShouldBe(dead.Messages.ShouldHaveSingleItem().Id);
    }

    [Fact]
    public async Task Critical_message_is_sent_before_the_waiting_messages()
    {
        var answers = new SemaphoreSlim(0);
        webhook.Answer = async (_, cancellationToken) =>
        {
            await answers.WaitAsync(cancellationToken);
            return new SendResult.Delivered();
        };
        var node = await StartAsync(new ChannelsOptions { Delivery = DeliveryNode.Patient with { Concurrency = 4, PerDestination = 4 } });
        await CreateAsync(node, 300, SomeRequests.OfAnn("webhook") with { Priority = Priority.Low });
        // One of the four places is reserved for urgent messages.
        await Eventually.Async(() => webhook.Messages.Count == 3);
        var urgent = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { Priority = Priority.Critical });
        await node.LogAsync(urgent, all => all.Count == 1);
        // The receiver answers one call after the other, until a place has become free for the critical message.
        await Eventually.Async(() =>
        {
            answers.Release();
            return webhook.Messages.Any(message => message.ApprovalId == urgent);
        });
        webhook.Messages.Count.ShouldBeLessThan(200, "most of the others still wait");
    }

    [Fact]
    public async Task Digest_joins_many_messages_to_one_person_and_critical_messages_do_not_wait()
    {
        var options = new ChannelsOptions { Delivery = DeliveryNode.Patient, Digest = new DigestOptions { After = 2, Window = TimeSpan.FromMinutes(10) } };
        var node = await StartAsync(options, email);
        var request = SomeRequests.OfAnn("email") with { TimeoutMs = null };
        await CreateAsync(node, 2, request);
        await Eventually.Async(() => email.Messages.Count == 2);
        var joined = await CreateAsync(node, 5, request);
        var critical = await node.CreateAsync(request with { Priority = Priority.Critical });
        await node.LogAsync(critical, all => all is [{ Status: DeliveryStatus.Sent }]);
        await Eventually.Async(async () => await Databases.CountHeldAsync(database) == joined.Length);
        email.Messages.ShouldAllBe(message => message.Digest.Count == 0);
        await Databases.EndWaitsAsync(database);
        foreach (var id in joined)
            await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }]);
        var digests = email.Messages.Where(message => message.Digest.Count > 0).ToList();
        digests.SelectMany(message => message.Digest).Select(part => part.ApprovalId).Order().ShouldBe(joined.Order());
        digests.ShouldAllBe(message => message.Template == "approval-digest");
        digests.Count.ShouldBe(1);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Deliveries_all_arrive_and_free_their_places_when_each_step_of_sending_throws()
    {
        FaultyQueue? queue = null;
        var options = new ChannelsOptions
        {
            Delivery = DeliveryNode.Patient with { PerDestination = 2, Concurrency = 4, SendTimeout = TimeSpan.FromSeconds(0.5), Lease = TimeSpan.FromSeconds(1) },
            Retry = Soon,
            // The window outlasts the test, so that a digest forms however slowly the messages arrive.
            Digest = new DigestOptions { After = 3, Window = TimeSpan.FromHours(1) },
            Breaker = new BreakerOptions { Failures = 1, Pause = TimeSpan.FromMilliseconds(50), LongestPause = TimeSpan.FromMilliseconds(50) },
        };
        var node = await StartAsync(options, services =>
        {
            var real = new[] { typeof(IDeliveryQueue), typeof(IOutbox) }.Select(port => services.Last(service => service.ServiceType == port).ImplementationType!).ToList();
            services.AddSingleton(provider => queue = new FaultyQueue(
                (IDeliveryQueue)ActivatorUtilities.CreateInstance(provider, real[0]), (IOutbox)ActivatorUtilities.CreateInstance(provider, real[1])));
            services.AddSingleton<IDeliveryQueue>(provider => provider.GetRequiredService<FaultyQueue>());
            services.AddSingleton<IOutbox>(provider => provider.GetRequiredService<FaultyQueue>());
        });
        // Every fifth call fails and opens the breaker, so that the waiting deliveries have to be rescheduled.
        var calls = 0;
        webhook.Answer = (_, _) => Interlocked.Increment(ref calls) % 5 == 0 ? FakeChannel.Later() : FakeChannel.Delivered;
        var ids = await CreateAndDeliverAsync(40);
        email.Messages.SelectMany(message => message.Digest.Append(message)).Select(message => message.ApprovalId).Distinct().Order().ShouldBe(ids.Order());
        queue!.Thrown.Count.ShouldBe(14, string.Join(", ", queue.Thrown));
        // These are more deliveries than there are places, so they need the places that the earlier ones have freed.
        await CreateAndDeliverAsync(10);

        async Task<Guid[]> CreateAndDeliverAsync(int count)
        {
            var created = await CreateAsync(node, count, SomeRequests.OfAnn("email", "webhook") with { TimeoutMs = null });
            foreach (var id in created)
                await Eventually.Async(() => IsDeliveredAsync(id), because: "a message did not arrive");
            return created;
        }

        async Task<bool> IsDeliveredAsync(Guid id)
        {
            await Databases.EndDigestWaitsAsync(database);
            return await node.LogAsync(id) is [{ Status: DeliveryStatus.Sent }, { Status: DeliveryStatus.Sent }];
        }
    }

    [Fact]
    public async Task Messages_to_one_destination_about_one_approval_keep_their_order()
    {
        var seed = Rounds.Seed();
        var random = new Random(seed);
        var options = new ChannelsOptions { Delivery = DeliveryNode.Patient, Retry = Soon };
        webhook.Answer = (_, _) =>
        {
            lock (random)
                return random.Next(3) == 0 ? FakeChannel.Later() : FakeChannel.Delivered;
        };
        var node = await StartAsync(options);
        foreach (var id in await CreateAsync(node, Rounds.Of(20), SomeRequests.OfAnn("webhook")))
        {
            await node.AskAsync(id, Some.Comment(SomeRequests.Ann, "one"));
            await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
            await node.LogAsync(id, all => all.Count >= 2 && all.All(delivery => delivery.Status != DeliveryStatus.Pending));
            // Only a decision may be sent before an earlier message that has failed.
            var tried = webhook.Messages.Where(message => message.ApprovalId == id && message.Event != NotificationKind.Decided).Select(message => message.Version).ToList();
            tried.ShouldBe(tried.Order(), ignoreOrder: false, $"APPROVALS_SEED={seed}");
        }
    }

    private protected Task<DeliveryNode> StartAsync(ChannelsOptions options, params IChannel[] channels) => StartAsync(options, null, channels);

    private protected async Task<DeliveryNode> StartAsync(ChannelsOptions options, Action<IServiceCollection>? change, params IChannel[] channels)
    {
        var node = await DeliveryNode.StartAsync(database, options, channels.Length > 0 ? channels : [email, webhook], change: change);
        nodes.Add(node);
        return node;
    }

    private protected async Task StartAsync(ChannelsOptions options, TimeProvider time, Action<IServiceCollection> change) =>
        nodes.Add(await DeliveryNode.StartAsync(database, options, [email, webhook], time, change));

    private protected static Task<Guid[]> CreateAsync(DeliveryNode node, int count, ApprovalRequest request) =>
        Task.WhenAll(Enumerable.Range(0, count).Select(_ => node.CreateAsync(request)));
}
