using Approvals.Application.Deliveries;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Minimal;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>Messages that crash a single node, which is started again after each crash, on both databases.</summary>
public abstract class CrashTests(string provider) : IAsyncLifetime
{
    private const string Poison = "Poison";

    private readonly FakeChannel email = new("email");
    private readonly FakeChannel slack = new("slack");
    private readonly FakeChannel webhook = new("webhook") { IsForPeople = false };
    private ChannelsOptions options = new()
    {
        Delivery = DeliveryNode.Patient,
        Digest = new DigestOptions { After = 0 },
    };

    private Func<OutgoingMessage, bool> isFatal = _ => false;
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;
    private MortalQueue queue = null!;
    private int crashes;

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(provider);
        email.Answer = slack.Answer = webhook.Answer = (message, _) =>
        {
            if (isFatal(message))
                queue.Crash();
            return FakeChannel.Delivered;
        };
        await StartAsync();
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Request_with_many_deliveries_crashes_the_node_twice_and_is_then_sent_as_minimal_messages()
    {
        isFatal = message => IsPoison(message) && !message.IsMinimal && message.Destination != "default";
        var request = SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "email", "slack", "webhook");
        var ids = await Task.WhenAll(Enumerable.Range(0, 5).Select(i => node.CreateAsync(i == 2 ? request with { Title = Poison } : request)));
        foreach (var id in ids)
            await LogAsync(id, all => all.Count == 5 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));

        await node.AskAsync(ids[2], Some.Comment(SomeRequests.Ci, "Any news?"));
        var log = await LogAsync(ids[2], all => all.Count > 5 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        crashes.ShouldBe(2);
        log.Where(delivery => delivery.Channel != "webhook").ShouldAllBe(delivery => delivery.History.Single().Error == CrashRules.MinimalReason);
        email.Messages.Concat(slack.Messages).Where(message => !IsPoison(message)).Concat(webhook.Messages).ShouldAllBe(message => !message.IsMinimal);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Minimal_message_that_crashes_the_node_fails_visibly_and_an_operator_can_send_it_again()
    {
        isFatal = message => message.Event == NotificationKind.Requested && email.Messages.Contains(message);
        var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "email"));

        var log = await LogAsync(id, all => all.Count(delivery => delivery.Status == DeliveryStatus.Failed) == 2 && all.All(delivery => delivery.Status != DeliveryStatus.Pending));

        crashes.ShouldBe(3);
        var failed = log.Where(delivery => delivery.Status == DeliveryStatus.Failed).ToList();
        failed.ShouldAllBe(delivery => delivery.Channel == "email" && delivery.LastError == CrashRules.FailureReason);
        log.ShouldContain(delivery => delivery.Event == "undelivered" && delivery.Channel == "in-app" && delivery.Status == DeliveryStatus.Sent);
        log.Count(delivery => delivery is { Event: "requested", Status: DeliveryStatus.Sent }).ShouldBe(2, "another channel replaces the emails");

        isFatal = _ => false;
        await node.RetryAsync(failed[0].Id);
        await LogAsync(id, all => all.Single(delivery => delivery.Id == failed[0].Id).Status == DeliveryStatus.Sent);
        email.Messages.Last().IsMinimal.ShouldBeFalse();
    }

    [Fact]
    public async Task Webhook_that_crashes_the_node_keeps_its_body_and_fails_without_affecting_other_destinations()
    {
        isFatal = message => message.Destination == "default";
        var id = await node.CreateAsync(SomeRequests.OfAnn("email", "webhook") with { Callback = "other" });

        await LogAsync(id, all => all.Any(delivery => delivery.LastError == CrashRules.FailureReason));
        await node.AskAsync(id, Some.Comment(SomeRequests.Ci, "Any news?"));
        await LogAsync(id, all => all.Any(delivery => delivery.Event == "commented") && all.All(delivery => delivery.Status != DeliveryStatus.Pending));
        await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
        var log = await LogAsync(id, all => all.Any(delivery => delivery.Event == "decided") && all.All(delivery => delivery.Status != DeliveryStatus.Pending));

        crashes.ShouldBe(3);
        webhook.Messages.ShouldContain(message => message.Destination == "other" && message.Event == NotificationKind.Decided);
        webhook.Messages.Concat(email.Messages).ShouldAllBe(message => !message.IsMinimal);
        log.Where(delivery => delivery.LastError == CrashRules.FailureReason).Select(delivery => delivery.Recipient).Distinct().ShouldHaveSingleItem();
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Digest_that_crashes_the_node_becomes_minimal_and_its_requests_are_not_blamed()
    {
        options = new ChannelsOptions { Delivery = options.Delivery, Digest = new DigestOptions { After = 1, Window = TimeSpan.FromMinutes(10) } };
        await node.DisposeAsync();
        await StartAsync();
        isFatal = message => message.Digest.Count > 0 && !message.IsMinimal;
        var ids = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => node.CreateAsync(SomeRequests.OfAnn("email") with { TimeoutMs = null })));
        await Eventually.Async(async () => await Databases.CountHeldAsync(database) == 2);
        await Databases.EndWaitsAsync(database);
        foreach (var id in ids)
            await LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }]);

        crashes.ShouldBe(2);
        var digest = email.Messages.Last();
        (digest.IsMinimal, digest.Digest.Count).ShouldBe((true, 2));
        email.Messages.Where(message => message.Digest.Count > 0).Select(message => message.Id).Distinct().ShouldHaveSingleItem();
        await node.AskAsync(digest.ApprovalId, Some.Comment(SomeRequests.Ci, "Any news?"));
        await Eventually.Async(async () =>
        {
            // The comment may be held for the next digest.
            await Databases.EndWaitsAsync(database);
            return email.Messages.Last().Event == NotificationKind.Commented;
        });
        email.Messages.Last().IsMinimal.ShouldBeFalse();
    }

    [Fact]
    public async Task Message_whose_renderer_throws_is_sent_as_a_minimal_message_in_the_same_attempt()
    {
        email.Answer = (message, _) => message.IsMinimal ? FakeChannel.Delivered : throw new RenderingException(new FormatException("Unexpected token."));

        var log = await LogAsync(await node.CreateAsync(SomeRequests.OfAnn("email")), all => all is [{ Status: DeliveryStatus.Sent }]);

        log[0].History.ShouldHaveSingleItem().Error.ShouldBe("The message was sent without details, because the full message could not be rendered: Unexpected token.");
    }

    private static bool IsPoison(OutgoingMessage message) => message.Approval.Request.Title == Poison;

    private async Task StartAsync() => node = await DeliveryNode.StartAsync(database, options, [email, slack, webhook], change: services =>
    {
        var real = services.Last(service => service.ServiceType == typeof(IDeliveryQueue)).ImplementationType!;
        services.AddSingleton<IDeliveryQueue>(provider => queue = new MortalQueue((IDeliveryQueue)ActivatorUtilities.CreateInstance(provider, real)));
    });

    /// <summary>Waits until the deliveries of an approval are as expected, and starts the node again whenever it has crashed.</summary>
    private async Task<IReadOnlyList<DeliveryRecord>> LogAsync(Guid id, Func<IReadOnlyList<DeliveryRecord>, bool> expected)
    {
        IReadOnlyList<DeliveryRecord> log = [];
        await Eventually.Async(
            async () =>
            {
                if (queue.IsDead)
                {
                    crashes++;
                    await node.DisposeAsync();
                    await Databases.ExpireLeasesAsync(database);
                    await StartAsync();
                }

                return expected(log = await node.LogAsync(id));
            });
        return log;
    }
}
