using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Storage;
using Approvals.Testing;
using static Approvals.Channels.Tests.Support.DeliveryNode;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>
/// A delivery from its event to its outcome, on both databases. Multi_channel_delivery and Retry_of_failed_notifications have the names of the
/// acceptance tests of the first version.
/// </summary>
public abstract class DispatchTests(string provider) : IAsyncLifetime
{
    private readonly FakeChannel email = new("email");
    private readonly FakeChannel slack = new("slack") { CorrectsMessages = true };
    private readonly FakeChannel webhook = new("webhook") { IsForPeople = false };
    private DatabaseOptions database = null!;
    private DeliveryNode node = null!;

    protected static ChannelsOptions Options { get; } = new()
    {
        Retry = new RetryOptions { Schedule = [TimeSpan.FromMilliseconds(20), TimeSpan.FromMilliseconds(20)] },
        Delivery = Patient,
        Groups = new Dictionary<Principal, GroupOptions>
        {
            [Principal.Group("security")] = GroupAddresses.Of(("email", "security@example.com"), ("email", "soc@example.com")),
        },
    };

    public async Task InitializeAsync()
    {
        database = await Databases.NewAsync(provider);
        node = await StartAsync(database, Options, [email, slack, webhook]);
    }

    public async Task DisposeAsync()
    {
        await node.DisposeAsync();
        Databases.Remove(database);
    }

    [Fact]
    public async Task Multi_channel_delivery()
    {
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack", "email", "webhook", "in-app"));
        var log = await node.LogAsync(id, all => all.Count == 4 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        log.Select(Text).ShouldBe(
            [
                "requested email user:ann@example.com Sent 1", "requested in-app user:ann@example.com Sent 1",
                "requested slack user:ann@example.com Sent 1", "requested webhook webhook: Sent 1",
            ],
            ignoreOrder: true);
        var message = email.Messages.ShouldHaveSingleItem();
        (message.Destination, message.Template, message.Approval.Id).ShouldBe(("ann@example.com", "approval-requested", id));
        var createdAt = log.Single(delivery => delivery.Channel == "email").CreatedAt;
        message.Id.ShouldBe(DeliveryId.Of(id, 1, createdAt, NotificationKind.Requested, "email", "ann@example.com"));
        message.EventAt.ShouldBe(createdAt);
        webhook.Messages.ShouldHaveSingleItem().Destination.ShouldBe("default");
    }

    [Fact]
    public async Task Retry_of_failed_notifications()
    {
        var answers = 0;
        email.Answer = (_, _) => Interlocked.Increment(ref answers) < 3 ? FakeChannel.Later("450 try again") : FakeChannel.Delivered;
        var id = await node.CreateAsync(SomeRequests.OfAnn("email"));
        var delivery = (await node.LogAsync(id, all => all is [{ Status: DeliveryStatus.Sent }])).Single();
        delivery.History.Select(attempt => $"{attempt.Status} {attempt.Code} {attempt.Error}".TrimEnd())
            .ShouldBe(["Failed 503 450 try again", "Failed 503 450 try again", "Sent"]);
        delivery.Attempts.ShouldBe(3);
        delivery.LastError.ShouldBeNull();
        email.Messages.Select(message => message.Id).Distinct().ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Delivery_fails_after_its_last_retry_and_an_operator_can_send_it_again()
    {
        email.Answer = (_, _) => FakeChannel.Later("connection refused");
        var id = await node.CreateAsync(SomeRequests.OfAnn("email"));
        var failed = (await node.LogAsync(id, all => all.Any(delivery => delivery is { Channel: "email", Status: DeliveryStatus.Failed }))).Single(delivery => delivery.Channel == "email");
        (failed.Attempts, failed.LastError).ShouldBe((3, "connection refused"));

        email.Answer = (_, _) => FakeChannel.Delivered;
        (await node.RetryAsync(failed.Id, "first"))!.Status.ShouldBe(DeliveryStatus.Pending);
        var log = await node.LogAsync(id, all => all.Any(delivery => delivery.Id == failed.Id && delivery.Status == DeliveryStatus.Sent));
        log.Single(delivery => delivery.Id == failed.Id).Attempts.ShouldBe(4);
        (await node.RetryAsync(failed.Id, "first"))!.Status.ShouldBe(DeliveryStatus.Sent, "a repeated call has no second effect");
        (await node.RetryAsync(failed.Id, "second"))!.Status.ShouldBe(DeliveryStatus.Pending);
        await node.LogAsync(id, all => all.Any(delivery => delivery.Id == failed.Id && delivery is { Status: DeliveryStatus.Sent, Attempts: 5 }));
        (await node.RetryAsync(failed.Id, "first"))!.Status.ShouldBe(DeliveryStatus.Sent, "each key has one effect, whatever came after it");
        (await node.RetryAsync(failed.Id))!.Status.ShouldBe(DeliveryStatus.Pending);
        await node.LogAsync(id, all => all.Any(delivery => delivery.Id == failed.Id && delivery is { Status: DeliveryStatus.Sent, Attempts: 6 }));
        (await node.RetryAsync(failed.Id, "second"))!.Status.ShouldBe(DeliveryStatus.Sent, "a retry without a key makes no key forgotten");
    }

    [Fact]
    public async Task Later_event_does_not_wait_for_one_that_a_program_refuses()
    {
        webhook.Answer = (message, _) => message.Event == NotificationKind.Requested
            ? Task.FromResult<SendResult>(new SendResult.TryLater("400", 400) { IsRefusal = true })
            : FakeChannel.Delivered;
        await RestartAsync(new ChannelsOptions { Delivery = Options.Delivery, Retry = new RetryOptions { Schedule = [TimeSpan.FromHours(1)] } }, webhook);
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook") with { Escalation = [new EscalationLevel(1_000, [SomeRequests.Bob.Self])] });
        (await node.LogAsync(id, all => all.Count == 2 && all[1].Status == DeliveryStatus.Sent)).Select(Text).ShouldBe(
            ["requested webhook webhook: Pending 1 400", "escalated webhook webhook: Sent 1"]);
    }

    [Fact]
    public async Task Fallback_channel_is_used_and_the_requester_is_notified_when_every_channel_failed()
    {
        email.Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.GiveUp("550 no such user", 550));
        slack.Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.GiveUp("users_not_found"));
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack", "email"));
        var log = await node.LogAsync(id, all => all.Count == 4);
        log.Select(Text).ShouldBe(
            [
                "requested email user:ann@example.com Failed 1 550 no such user", "requested slack user:ann@example.com Failed 1 users_not_found",
                "requested in-app user:ann@example.com Sent 1", "undelivered in-app user:ci Sent 1",
            ],
            ignoreOrder: true);
        (await node.Notifications.CountUnreadAsync(SomeRequests.Ci, default)).ShouldBe(1);
    }

    [Fact]
    public async Task Channel_that_fails_to_return_destinations_delays_no_other_channel()
    {
        slack.IsBroken = true;
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack", "email"));
        (await node.LogAsync(id, all => all.Count == 2 && all.Any(delivery => delivery.Status == DeliveryStatus.Sent))).Select(Text).ShouldBe(
            [
                "requested email user:ann@example.com Sent 1",
                "requested slack user:ann@example.com Failed 0 Channel 'slack' could not resolve a destination for user:ann@example.com: broken",
            ],
            ignoreOrder: true);
    }

    [Fact]
    public async Task Message_for_several_recipients_is_sent_while_one_of_them_still_has_to_vote()
    {
        var calls = 0;
        var room = new FakeChannel("teams") { IsShared = true, Answer = (_, _) => Interlocked.Increment(ref calls) == 1 ? FakeChannel.Later() : FakeChannel.Delivered };
        await RestartAsync(new ChannelsOptions { Delivery = Options.Delivery, Retry = new RetryOptions { Schedule = [TimeSpan.FromHours(1)] } }, room);
        var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "teams") with { Stages = [new("review", [new([SomeRequests.Ann.Self, SomeRequests.Bob.Self], 2)])] });
        await node.LogAsync(id, all => all is [{ Attempts: > 0 }]);
        await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
        await Databases.EndWaitsAsync(database);
        await node.LogAsync(id, all => all.Any(delivery => delivery is { Event: "requested", Status: DeliveryStatus.Sent }));
    }

    [Fact]
    public async Task Group_is_notified_at_its_configured_addresses_and_fails_with_a_reason_without_one()
    {
        var notified = await node.CreateAsync(SomeRequests.Of([Principal.Group("security")], "email"));
        await node.LogAsync(notified, all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        email.Messages.Select(message => message.Destination).Order().ShouldBe(["security@example.com", "soc@example.com"]);

        var unreachable = await node.CreateAsync(SomeRequests.Of([Principal.Group("legal")], "email"));
        (await node.LogAsync(unreachable, all => all.Any(delivery => delivery.Recipient == "group:legal"))).Select(Text).ShouldContain(
            "requested email group:legal Failed 0 group:legal has no address for email, and no known member who can vote. "
            + "Add a member or an address.");
    }

    [Fact]
    public async Task Decision_updates_sent_messages_resolves_in_app_notifications_and_drops_unsent_deliveries()
    {
        slack.Answer = (message, _) => Task.FromResult<SendResult>(new SendResult.Delivered(message.Reference ?? "ts-1"));
        email.Answer = (_, _) => FakeChannel.Later("greylisted");
        await RestartAsync(new ChannelsOptions { Delivery = Options.Delivery, Retry = new RetryOptions { Schedule = [TimeSpan.FromHours(1)] } }, email, slack, webhook);
        var id = await node.CreateAsync(SomeRequests.Of([SomeRequests.Ann.Self, SomeRequests.Bob.Self], "slack", "email", "in-app"));
        await node.LogAsync(id, all => all.Count(delivery => delivery.Status == DeliveryStatus.Sent) == 4 && all.Count(delivery => delivery.Attempts == 1) == 6);
        email.Answer = (_, _) => FakeChannel.Delivered;
        await node.AskAsync(id, Some.Approve(SomeRequests.Ann));

        var log = await node.LogAsync(id, all => all.All(delivery => delivery.Status != DeliveryStatus.Pending) && all.Count(delivery => delivery is { Event: "decided", Status: DeliveryStatus.Sent }) >= 5);
        log.Where(delivery => delivery is { Channel: "email", Event: "requested" }).ShouldAllBe(delivery => delivery.Status == DeliveryStatus.Dropped);
        slack.Messages.Where(message => message.Event == NotificationKind.Decided && message.Recipient.EndsWith("example.com", StringComparison.Ordinal))
            .ShouldAllBe(message => message.Reference == "ts-1");
        (await node.Notifications.ListAsync(SomeRequests.Bob, true, 10, null, default)).ShouldBeEmpty("the request no longer needs him");
        (await node.Notifications.ListAsync(SomeRequests.Bob, false, 10, null, default)).Single(notification => notification.Event == "requested").ResolvedAt.ShouldNotBeNull();
    }

    [Fact]
    public async Task Vote_updates_the_sent_messages_of_everybody_who_was_asked()
    {
        slack.Answer = (message, _) => Task.FromResult<SendResult>(new SendResult.Delivered(message.Reference ?? "ts-1"));
        var both = new Rule([SomeRequests.Ann.Self, SomeRequests.Bob.Self], 2);
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack") with { Stages = [new("review", [both])] });
        await node.LogAsync(id, all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
        await Eventually.Async(() => slack.Messages.Count == 4);
        slack.Messages.Skip(2).Select(message => $"{message.Recipient} {message.Reference} {message.UpdateOnly} {message.IsVoteRequest} {message.Approval.Votes.Count}")
            .ShouldBe(["user:ann@example.com ts-1 True False 1", "user:bob@example.com ts-1 True True 1"], ignoreOrder: true);
        slack.Messages.Skip(2).ShouldAllBe(message => message.EventAt == null, "an update shows the present state");
        (await node.LogAsync(id)).Count(delivery => delivery.Event == "requested").ShouldBe(2, "an update notifies nobody");
    }

    [Fact]
    public async Task Message_is_updated_also_after_an_operator_tried_in_vain_to_send_it_again()
    {
        slack.Answer = (message, _) => Task.FromResult<SendResult>(new SendResult.Delivered(message.Reference ?? "ts-1"));
        var both = new Rule([SomeRequests.Ann.Self, SomeRequests.Bob.Self], 2);
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack") with { Stages = [new("review", [both])] });
        var asked = (await node.LogAsync(id, all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent)))
            .Single(delivery => delivery.Recipient == "user:ann@example.com");
        await node.AskAsync(id, Some.Approve(SomeRequests.Ann));
        await node.RetryAsync(asked.Id);
        await node.LogAsync(id, all => all.Any(delivery => delivery.Id == asked.Id && delivery.Status == DeliveryStatus.Dropped));

        await node.AskAsync(id, Some.Retract(SomeRequests.Ann));
        await Eventually.Async(() => slack.Messages.Any(message => message is { UpdateOnly: true, IsVoteRequest: true, Recipient: "user:ann@example.com" }));
    }

    [Fact]
    public async Task Decision_during_the_posting_of_a_message_still_updates_the_message()
    {
        var posting = new TaskCompletionSource();
        slack.Answer = async (message, _) =>
        {
            if (message.Event == NotificationKind.Requested)
                await posting.Task;
            return new SendResult.Delivered("ts-7");
        };
        // Ann wants no notifications of decisions on Slack, but the message that she has there must be updated all the same.
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, new PersonalPreferences(new Dictionary<string, IReadOnlyList<string>> { ["decided"] = ["in-app"] }), default);
        var id = await node.CreateAsync(SomeRequests.OfAnn("slack"));
        await Eventually.Async(() => slack.Messages.Count == 1);
        await node.AskAsync(id, Some.Cancel());
        await node.LogAsync(id, all => all.Any(delivery => delivery is { Event: "decided", Channel: "in-app" }));
        slack.Messages.Count.ShouldBe(1, "in order for one destination");
        posting.SetResult();
        await node.LogAsync(id, all => all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        var correction = slack.Messages.Last();
        (correction.Event, correction.Reference, correction.UpdateOnly).ShouldBe((NotificationKind.Decided, "ts-7", true));
    }

    [MatrixTheory]
    [InlineData("webhook")]
    [InlineData("email")]
    [InlineData("slack")]
    public async Task Decision_waits_for_neither_a_retry_nor_the_breaker_of_a_receiver_that_refuses_every_request(string name)
    {
        var receiver = new[] { webhook, email, slack }.Single(channel => channel.Name == name);
        receiver.Answer = (message, _) => message.Event == NotificationKind.Requested ? FakeChannel.Later("refused") : FakeChannel.Delivered;
        // The first failure opens the breaker. Its pause and the next retry end long after this test.
        var hour = TimeSpan.FromHours(1);
        var breaker = new BreakerOptions { Failures = 1, Pause = hour, LongestPause = hour };
        await RestartAsync(new ChannelsOptions { Delivery = Options.Delivery, Breaker = breaker, Retry = new RetryOptions { Schedule = [hour] } }, email, slack, webhook);
        var refused = await node.CreateAsync(SomeRequests.OfAnn(name));
        await node.LogAsync(refused, all => all is [{ Attempts: 1 }]);
        await DecideAsync(refused);
        // The refusal has opened the breaker, so the next request may never be sent.
        await DecideAsync(await node.CreateAsync(SomeRequests.OfAnn(name)));

        async Task DecideAsync(Guid id)
        {
            await node.AskAsync(id, Some.Cancel());
            await node.LogAsync(id, all => all.Any(delivery => delivery.Event == "decided" && delivery.Channel == name && delivery.Status == DeliveryStatus.Sent));
        }
    }

    [Fact]
    public async Task Event_that_its_receiver_refused_until_the_decision_is_dropped()
    {
        var retry = new RetryOptions { Schedule = [TimeSpan.FromHours(1)] };
        await RestartAsync(new ChannelsOptions { Delivery = Options.Delivery, Retry = retry }, email, slack, webhook);
        webhook.Answer = (message, _) => message.Event == NotificationKind.Requested ? FakeChannel.Later("refused") : FakeChannel.Delivered;
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook"));
        await node.LogAsync(id, all => all is [{ Attempts: > 0 }]);
        await node.AskAsync(id, Some.Cancel());
        await Databases.EndWaitsAsync(database);
        var log = await node.LogAsync(id, all => all.Count == 2 && all.All(delivery => delivery.Status != DeliveryStatus.Pending));
        log.Single(delivery => delivery.Event == "requested").Status.ShouldBe(DeliveryStatus.Dropped);
        log.Single(delivery => delivery.Event == "decided").Status.ShouldBe(DeliveryStatus.Sent);
    }

    [Fact]
    public async Task Decision_is_delivered_before_an_earlier_event_that_its_receiver_does_not_answer()
    {
        webhook.Answer = async (message, cancellationToken) =>
        {
            if (message.Event == NotificationKind.Requested)
                await Never.Async(cancellationToken);
            return new SendResult.Delivered();
        };
        // The call for the earlier event ends only after this test.
        var id = await node.CreateAsync(SomeRequests.OfAnn("webhook"));
        await Eventually.Async(() => webhook.Messages.Count == 1);
        await node.AskAsync(id, Some.Cancel());
        var log = await node.LogAsync(id, all => all.Any(delivery => delivery is { Event: "decided", Channel: "webhook", Status: DeliveryStatus.Sent }));
        log.ShouldNotContain(delivery => delivery.Event == "requested" && delivery.Status == DeliveryStatus.Sent);
        webhook.Messages.Select(message => message.Event).ShouldBe([NotificationKind.Requested, NotificationKind.Decided]);
    }

    [Fact]
    public async Task Preferences_choose_the_channels_and_quiet_hours_delay_all_but_critical_messages()
    {
        var now = TimeProvider.System.GetUtcNow();
        var quiet = new QuietHours(now.AddHours(-1).ToString("HH:mm", null), now.AddHours(2).ToString("HH:mm", null), "Etc/UTC");
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, new PersonalPreferences(new Dictionary<string, IReadOnlyList<string>> { ["requested"] = ["email"] }, QuietHours: quiet), default);
        var held = await node.CreateAsync(SomeRequests.OfAnn("slack"));
        var urgent = await node.CreateAsync(SomeRequests.OfAnn("slack") with { Priority = Priority.Critical });
        (await node.LogAsync(urgent, all => all is [{ Status: DeliveryStatus.Sent }])).Single().Channel.ShouldBe("email");
        var waiting = (await node.LogAsync(held, all => all.Count == 1)).Single();
        (waiting.Channel, waiting.Status, waiting.Attempts).ShouldBe(("email", DeliveryStatus.Pending, 0));
        slack.Messages.ShouldBeEmpty();
    }

    [Fact]
    public async Task Message_has_the_time_zone_that_its_recipient_has_saved_unless_others_read_it_too()
    {
        var room = new FakeChannel("teams") { IsShared = true };
        await RestartAsync(Options, email, room);
        await node.Preferences.PutAsync(SomeRequests.Ann.Self, new PersonalPreferences(TimeZone: "Asia/Kolkata"), default);
        await node.LogAsync(await node.CreateAsync(SomeRequests.OfAnn("email", "teams")), all => all.Count == 2 && all.All(delivery => delivery.Status == DeliveryStatus.Sent));
        email.Messages.ShouldHaveSingleItem().TimeZone.Id.ShouldBe("Asia/Kolkata");
        room.Messages.ShouldHaveSingleItem().TimeZone.ShouldBe(NamedTimeZone.Utc);
    }

    [Fact]
    public async Task Webhook_that_answers_410_is_disabled_until_an_operator_retries_a_delivery()
    {
        webhook.Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.GiveUp("410 Gone", 410, DisablesDestination: true));
        var first = await node.CreateAsync(SomeRequests.OfAnn("webhook"));
        var gone = (await node.LogAsync(first, all => all is [{ Status: DeliveryStatus.Failed }])).Single();
        webhook.Answer = (_, _) => FakeChannel.Delivered;
        var second = await node.CreateAsync(SomeRequests.OfAnn("webhook"));
        (await node.LogAsync(second, all => all is [{ Status: DeliveryStatus.Failed }])).Single().LastError!.ShouldContain("disabled");
        webhook.Messages.Count.ShouldBe(1);
        await node.RetryAsync(gone.Id);
        await node.LogAsync(first, all => all is [{ Status: DeliveryStatus.Sent }]);
        var third = await node.CreateAsync(SomeRequests.OfAnn("webhook"));
        await node.LogAsync(third, all => all is [{ Status: DeliveryStatus.Sent }]);
    }

    [Fact]
    public async Task Webhook_that_was_disabled_is_used_again_when_its_address_changes()
    {
        webhook.Address = "https://old.example.com/hook";
        webhook.Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.GiveUp("410 Gone", 410, DisablesDestination: true));
        await node.LogAsync(await node.CreateAsync(SomeRequests.OfAnn("webhook")), all => all is [{ Status: DeliveryStatus.Failed }]);
        webhook.Answer = (_, _) => FakeChannel.Delivered;
        await node.LogAsync(await node.CreateAsync(SomeRequests.OfAnn("webhook")), all => all is [{ Status: DeliveryStatus.Failed }]);

        webhook.Address = "https://new.example.com/hook";
        await node.LogAsync(await node.CreateAsync(SomeRequests.OfAnn("webhook")), all => all is [{ Status: DeliveryStatus.Sent }]);
    }

    [Fact]
    public async Task Request_without_named_approvers_is_an_in_app_notification_for_every_approver()
    {
        var id = await node.CreateAsync(Some.Request(1) with { Stages = [new("review", [new([], 1)])], NotifyChannels = ["email"] });
        (await node.LogAsync(id, all => all.Count > 0)).Select(Text).ShouldBe(
            [
                "requested in-app role:approver Sent 1",
                "requested email role:approver Failed 0 No known user with the approver role can vote. "
                    + "Invite an approver, or ask one to sign in.",
            ],
            ignoreOrder: true);
        (await node.Notifications.CountUnreadAsync(SomeRequests.Ann, default)).ShouldBe(1);
        (await node.Notifications.CountUnreadAsync(Some.Requester, default)).ShouldBe(0);
    }

    /// <summary>Replaces the node by a new one on the same database.</summary>
    private async Task RestartAsync(ChannelsOptions options, params IChannel[] channels)
    {
        await node.DisposeAsync();
        node = await StartAsync(database, options, channels);
    }
}
