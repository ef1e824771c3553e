using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Notifications;

/// <summary>Which deliveries an event becomes.</summary>
public sealed class DeliveryPlannerTests
{
    private static readonly Approval Open = Given(Requested(Request(from: [Ann.Self, Bob.Self]))).Approval!;

    private static readonly Approval Ended = Given(Requested(Request()), Cancelled()).Approval!;

    [Fact]
    public void Person_is_notified_over_each_channel_of_the_request_and_an_endpoint_over_the_webhook() =>
        Planned(MessageOf(Open, NotificationKind.Requested, ["email", "slack", "webhook"], "user:ann", "webhook:"))
            .ShouldBe(["Requested email user:ann Pending", "Requested slack user:ann Pending", "Requested webhook webhook: Pending"]);

    [Fact]
    public void Service_is_notified_only_in_the_app() =>
        Planned(MessageOf(Open, NotificationKind.Commented, ["email"], "service:ci")).ShouldBe(["Commented in-app service:ci Sent"]);

    [Fact]
    public void Service_with_a_channel_of_its_own_is_told_the_decision_there_and_nothing_else()
    {
        var directory = new FixedDirectory { ChannelOfService = "service:ci" };
        Planned(MessageOf(Ended, NotificationKind.Decided, ["email"], "service:ci", "service:other"), directory)
            .ShouldBe(["Decided github service:ci Pending", "Decided in-app service:other Sent"]);
        Planned(MessageOf(Open, NotificationKind.Commented, ["email"], "service:ci"), directory).ShouldBe(["Commented in-app service:ci Sent"]);
    }

    [Fact]
    public void Role_is_notified_in_the_app_unless_a_channel_has_a_room_for_everybody()
    {
        var message = MessageOf(Given(Requested(Request(from: []))).Approval!, NotificationKind.Requested, ["email", "slack"], "role:approver");
        Planned(message).ShouldBe(["Requested in-app role:approver Sent"]);
        Planned(message, new FixedDirectory { SharedChannel = "slack" }).ShouldBe(["Requested slack role:approver Pending"]);
    }

    [Fact]
    public void Group_is_notified_in_the_app_only_if_one_of_its_members_is_known()
    {
        var message = MessageOf(Given(Requested(Request(from: [Security]))).Approval!, NotificationKind.Requested, ["in-app"], "group:security");
        Planned(message).ShouldBe(["Requested in-app group:security Failed", "Undelivered in-app user:rita Sent"]);
        Planned(message with { KnownGroups = new HashSet<string> { "group:security" } }).ShouldBe(["Requested in-app group:security Sent"]);
    }

    [Fact]
    public void Configured_members_of_a_group_are_notified_one_by_one()
    {
        var directory = new FixedDirectory { Members = ["user:ann", "user:bob"] };
        Planned(MessageOf(Ended, NotificationKind.Decided, ["email"], "group:security"), directory)
            .ShouldBe(["Decided email user:ann Pending", "Decided email user:bob Pending"]);
        new DeliveryPlanner(directory).PeopleOf(["group:security", "webhook:", "user:carl"]).ShouldBe(["user:ann", "user:bob", "user:carl"]);
    }

    [Fact]
    public void Configured_members_of_a_group_are_asked_for_a_vote_until_they_have_voted()
    {
        var directory = new FixedDirectory { Members = ["user:ann", "user:bob", "user:rita"] };
        var asked = Given(Requested(Request(quorum: 2, from: [Security])));
        var message = MessageOf(asked.Approval!, NotificationKind.Requested, ["email"], "group:security");
        Planned(message, directory).ShouldBe(["Requested email user:ann Pending", "Requested email user:bob Pending"], "Rita is the requester");

        var voted = Given(Requested(Request(quorum: 2, from: [Security])), Approved(Ann.In(Security))).Approval!;
        var planner = new DeliveryPlanner(directory);
        planner.ObsoleteReason("email", voted, NotificationKind.Requested, "user:ann", "user:ann", asks: true).ShouldNotBeNull();
        planner.ObsoleteReason("email", voted, NotificationKind.Requested, "user:bob", "user:bob", asks: true).ShouldBeNull();
        planner.ObsoleteReason("email", voted, NotificationKind.Requested, "user:carl", "user:carl", asks: true).ShouldNotBeNull("Carl is no member");
    }

    [Fact]
    public void Configured_member_of_a_group_who_is_also_notified_is_asked_for_a_vote_and_not_reminded_after_it()
    {
        var directory = new FixedDirectory { Members = ["user:ann@example.com", "user:bob"] };
        var request = Requested(Request(quorum: 2, from: [Security]) with { NotifyUsers = ["ann@example.com"] });
        var asked = new DeliveryPlanner(directory).Plan(MessageOf(Given(request).Approval!, NotificationKind.Requested, ["email"], "user:ann@example.com", "group:security"));
        asked.Deliveries.Select(Described).ShouldBe(["Requested email user:ann@example.com Pending", "Requested email user:bob Pending"]);
        asked.Deliveries.ShouldAllBe(delivery => delivery.IsVoteRequest);

        var voted = Given(request, Approved(Person("ann@example.com", Security))).Approval!;
        Planned(MessageOf(voted, NotificationKind.Reminder, ["email"], "group:security"), directory)
            .ShouldBe(["Reminder email user:ann@example.com Dropped", "Reminder email user:bob Pending"]);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Requester_among_the_approvers_is_asked_for_a_vote_only_if_self_approval_is_allowed(bool isAllowed)
    {
        var request = Request(from: [Ann.Self, Rita.Self]) with { AllowSelfApproval = isAllowed, NotifyUsers = ["rita"] };
        var message = MessageOf(Given(Requested(request)).Approval!, NotificationKind.Escalated, ["email"], "user:rita");
        var delivery = new DeliveryPlanner(new FixedDirectory()).Plan(message).Deliveries.ShouldHaveSingleItem();
        (delivery.Status, delivery.IsVoteRequest).ShouldBe((DeliveryStatus.Pending, isAllowed));
    }

    [Fact]
    public void Delivery_by_a_channel_that_is_not_configured_fails_and_another_channel_is_used()
    {
        var deliveries = new DeliveryPlanner(new FixedDirectory()).Plan(MessageOf(Open, NotificationKind.Requested, ["teams"], "user:ann")).Deliveries;
        deliveries.Select(Described).ShouldBe(["Requested teams user:ann Failed", "Requested email user:ann Pending", "Undelivered in-app user:rita Sent"]);
        deliveries[0].Error.ShouldBe("The channel 'teams' is not configured.");
        deliveries[1].Fallbacks.ShouldNotBeNull().ShouldBe(["slack", "in-app"]);
        deliveries[2].Note.ShouldBe("user:ann could not be reached by teams.");
    }

    [Fact]
    public void Group_without_an_address_is_not_notified_by_another_channel_and_the_requester_is_told()
    {
        var message = MessageOf(Given(Requested(Request(from: [Security]))).Approval!, NotificationKind.Requested, ["email"], "group:security");
        Planned(message).ShouldBe(["Requested email group:security Failed", "Undelivered email user:rita Pending", "Undelivered in-app user:rita Sent"]);
    }

    [Theory]
    [InlineData(null, "slack in-app")]
    [InlineData("slack", "in-app")]
    public void Private_message_that_fails_is_not_sent_to_a_channel_that_everybody_reads(string? sharedChannel, string fallbacks)
    {
        var message = MessageOf(Open, NotificationKind.Requested, ["email"], "user:ann");
        var delivery = new DeliveryPlanner(new FixedDirectory { SharedChannel = sharedChannel }).Plan(message).Deliveries.ShouldHaveSingleItem();
        string.Join(' ', delivery.Fallbacks!).ShouldBe(fallbacks);
    }

    [Fact]
    public void Next_channel_is_used_and_the_requester_is_notified_after_the_last_failure()
    {
        var message = MessageOf(Open, NotificationKind.Requested, ["email"], "user:ann");
        AfterFailure(message, "user:ann", "slack", "in-app")
            .ShouldBe(["Requested slack user:ann Pending", "Undelivered email user:rita Pending", "Undelivered in-app user:rita Sent"]);
        AfterFailure(message, "user:rita").ShouldBeEmpty("the requester is not notified that the requester could not be reached");
        AfterFailure(message, "webhook:", "email").ShouldBeEmpty();
        AfterFailure(message with { Event = NotificationKind.Undelivered }, "user:rita", "email").ShouldBeEmpty();
    }

    [Fact]
    public void Delivery_over_the_next_channel_is_followed_only_by_the_channels_after_it()
    {
        var message = MessageOf(Open, NotificationKind.Requested, ["email"], "user:ann");
        var deliveries = new DeliveryPlanner(new FixedDirectory()).PlanAfterFailure(message, "user:ann", ["slack", "in-app"], "email");
        deliveries[0].Channel.ShouldBe("slack");
        deliveries[0].Fallbacks.ShouldNotBeNull().ShouldBe(["in-app"]);
    }

    [Fact]
    public void Preferences_choose_the_channels_of_an_event()
    {
        var preferences = new PersonalPreferences(new Dictionary<string, IReadOnlyList<string>> { ["requested"] = ["slack"] });
        Planned(WithPreferences(MessageOf(Open, NotificationKind.Requested, ["email"], "user:ann", "user:bob"), preferences))
            .ShouldBe(["Requested slack user:ann Pending", "Requested email user:bob Pending"]);
    }

    [Theory]
    [InlineData(Priority.High, null, 90)]
    [InlineData(Priority.Critical, null, null)]
    [InlineData(Priority.High, "email", null)]
    public void Quiet_hours_delay_a_message_unless_it_is_critical_or_everybody_reads_it(Priority priority, string? sharedChannel, int? minutes)
    {
        var message = MessageOf(Open, NotificationKind.Requested, ["email"], "user:ann") with { Priority = priority };
        var quiet = new PersonalPreferences(QuietHours: new QuietHours("09:00", "11:00", "Etc/UTC"));
        DateTimeOffset? expected = minutes is { } delay ? Start.AddMinutes(delay) : null;
        new DeliveryPlanner(new FixedDirectory { SharedChannel = sharedChannel }).Plan(WithPreferences(message, quiet)).Deliveries
            .ShouldHaveSingleItem().NotBefore.ShouldBe(expected);
    }

    [Fact]
    public void Quiet_hours_never_delay_a_message_about_a_request_whose_timeout_approves()
    {
        var approval = Given(Requested(Request(timeoutAction: TimeoutAction.Approve))).Open();
        var message = MessageOf(approval, NotificationKind.Requested, ["email"], "user:ann");
        var quiet = new PersonalPreferences(QuietHours: new QuietHours("09:00", "11:00", "Etc/UTC"));
        new DeliveryPlanner(new FixedDirectory()).Plan(WithPreferences(message, quiet)).Deliveries
            .ShouldHaveSingleItem().NotBefore.ShouldBeNull();
    }

    [Fact]
    public void Decision_corrects_sent_messages_drops_unsent_ones_and_resolves_notifications_in_the_app()
    {
        var posted = DeliveryBefore("slack", DeliveryStatus.Sent);
        var waiting = DeliveryBefore("email", DeliveryStatus.Pending);
        var inApp = DeliveryBefore("in-app", DeliveryStatus.Sent);
        var message = MessageOf(Ended, NotificationKind.Decided, ["email"], "user:ann") with
        {
            Earlier =
            [
                posted, waiting, inApp, DeliveryBefore("email", DeliveryStatus.Pending) with { IsLeased = true },
                DeliveryBefore("slack", DeliveryStatus.Failed) with { Destination = "user:bob" },
            ],
        };
        var plan = new DeliveryPlanner(new FixedDirectory()).Plan(message);
        plan.Deliveries.Select(delivery => $"{delivery.Channel} {delivery.Destination} {delivery.UpdateOnly}").ShouldBe(["email user:ann False", "slack user:ann True"]);
        plan.Obsolete.ShouldBe([waiting.Id]);
        plan.Resolved.ShouldBe([inApp.Id]);
    }

    [Fact]
    public void Decision_corrects_a_message_by_a_delivery_of_its_own_also_where_the_news_goes()
    {
        var message = MessageOf(Ended, NotificationKind.Decided, ["slack"], "user:ann") with
        {
            Earlier = [DeliveryBefore("slack", DeliveryStatus.Sent), DeliveryBefore("slack", DeliveryStatus.Sent) with { Event = NotificationKind.Reminder }],
        };
        var deliveries = new DeliveryPlanner(new FixedDirectory()).Plan(message).Deliveries;
        deliveries.Select(delivery => $"{delivery.Destination} {delivery.Template} {delivery.UpdateOnly}").ShouldBe(["user:ann approval-decided False", "user:ann approval-decided True"]);
        deliveries.Select(delivery => delivery.Event).Distinct().Count().ShouldBe(2, "the database has one delivery for each event and destination");
        deliveries.ShouldAllBe(delivery => NotificationRelevance.ObsoleteReason(Ended, delivery.Event, "user:ann", delivery.IsVoteRequest) == null);
    }

    [Fact]
    public void Vote_updates_the_messages_that_asked_for_one_and_replaces_earlier_updates()
    {
        var voted = Given(Requested(Request(quorum: 2, from: [Ann.Self, Bob.Self])), Approved(Bob)).Approval!;
        var waiting = DeliveryBefore("slack", DeliveryStatus.Pending) with { IsUpdate = true };
        var message = MessageOf(voted, NotificationKind.VoteCast, ["slack"], "user:rita") with
        {
            Earlier =
            [
                DeliveryBefore("slack", DeliveryStatus.Sent), DeliveryBefore("email", DeliveryStatus.Sent), waiting,
                DeliveryBefore("slack", DeliveryStatus.Sent) with { Event = NotificationKind.Commented, Destination = "user:rita" },
            ],
        };
        var plan = new DeliveryPlanner(new FixedDirectory()).Plan(message);
        plan.Deliveries.Select(delivery => $"{delivery.Event} {delivery.Channel} {delivery.Destination} {delivery.UpdateOnly}")
            .ShouldBe(["VoteCast slack user:rita False", "Requested slack user:ann True"]);
        plan.Deliveries.ShouldAllBe(delivery => !delivery.IsVoteRequest, "a request for a vote would not be sent to people who have voted, and their messages would not be updated");
        plan.Replaced.ShouldBe([waiting.Id]);
        plan.Obsolete.ShouldBeEmpty();
    }

    [Theory]
    [InlineData(NotificationKind.VoteCast)]
    [InlineData(NotificationKind.VoteRetracted)]
    [InlineData(NotificationKind.StageOpened)]
    public void Progress_updates_the_cards_of_shared_channels_and_non_voters_without_a_new_message(NotificationKind kind)
    {
        var voted = Given(Requested(Request(quorum: 2, from: [Security])), Approved(Ann.In(Security))).Approval!;
        string[] readers = ["group:security", "user:ann", "user:carl"];
        var cards = readers.Select(name => DeliveryBefore("slack", DeliveryStatus.Sent) with { Recipient = name, Destination = name });

        var plan = new DeliveryPlanner(new FixedDirectory()).Plan(MessageOf(voted, kind, ["slack"]) with { Earlier = [.. cards] });

        NotificationRelevance.ChangesEarlierMessages(kind).ShouldBeTrue();
        plan.Deliveries.Select(delivery => delivery.Destination).ShouldBe(readers);
        plan.Deliveries.ShouldAllBe(delivery => delivery.UpdateOnly && delivery.Status == DeliveryStatus.Pending);
    }

    [Theory]
    [InlineData(NotificationKind.Decided, "user:carl", 0, true)]
    [InlineData(NotificationKind.Decided, "group:security", 0, true)]
    [InlineData(NotificationKind.Decided, "user:rita", 0, false)]
    [InlineData(NotificationKind.VoteCast, "user:rita", -1, true)]
    [InlineData(NotificationKind.VoteCast, "service:ci", -1, false)]
    [InlineData(NotificationKind.VoteCast, "user:ann", -1, false)]
    [InlineData(NotificationKind.Commented, "user:carl", -1, true)]
    [InlineData(NotificationKind.Commented, "user:carl", 1, false)]
    [InlineData(NotificationKind.Commented, "user:ann", -1, false)]
    [InlineData(NotificationKind.Revoked, "user:carl", 1, false)]
    [InlineData(NotificationKind.ResultReported, "user:ann", 1, false)]
    public void Approval_resolves_the_same_notifications_whether_they_are_planned_before_or_after_it(
        NotificationKind kind, string recipient, int minutesAfter, bool isResolved)
    {
        var approved = Given(Requested(Request(quorum: 2)), Approved(Ann)).When(Approve(Bob)).Decision();
        var at = approved.Decision.At.AddMinutes(minutesAfter);
        var sent = DeliveryBefore("in-app", DeliveryStatus.Sent);
        var earlier = sent with { Event = kind, Recipient = recipient, IsVoteRequest = false, CreatedAt = at };
        var planner = new DeliveryPlanner(new FixedDirectory());

        planner.Plan(MessageOf(approved, NotificationKind.Decided, []) with { Earlier = [earlier] })
            .Resolved.Contains(earlier.Id).ShouldBe(isResolved);
        planner.Plan(MessageOf(approved, kind, ["in-app"], recipient) with { CreatedAt = at })
            .Deliveries[0].IsResolved.ShouldBe(isResolved);
    }

    [Theory]
    [InlineData(Cause.Override)]
    [InlineData(Cause.Timeout)]
    public void Approval_without_the_required_votes_stays_unread_for_the_approvers(Cause cause)
    {
        var approved = Given(Requested()).When(Approve(Bob)).Decision();
        var bypassed = approved with { Decision = approved.Decision with { Cause = cause } };

        new DeliveryPlanner(new FixedDirectory()).Plan(MessageOf(bypassed, NotificationKind.Decided, ["in-app"], "user:ann"))
            .Deliveries.ShouldHaveSingleItem().IsResolved.ShouldBeFalse();
    }

    [Fact]
    public void Configured_member_of_a_group_is_asked_until_the_member_has_voted()
    {
        var planner = new DeliveryPlanner(new FixedDirectory { Members = ["user:ann", "user:bob"] });
        var voted = Given(Requested(Request(quorum: 2, from: [Security])), Approved(Ann.In(Security))).Approval!;
        planner.IsAsked(voted, "user:ann").ShouldBeFalse();
        planner.IsAsked(voted, "user:bob").ShouldBeTrue();
        planner.IsAsked(voted, "user:carl").ShouldBeFalse("Carl is no member");
    }

    [Fact]
    public void Comment_goes_to_the_configured_members_of_a_group_whose_vote_is_missing_but_not_to_its_author()
    {
        var directory = new FixedDirectory { Members = ["user:ann", "user:bob", "user:carl"] };
        var voted = Given(Requested(Request(quorum: 2, from: [Security])), Approved(Ann.In(Security))).Approval!;
        Planned(MessageOf(voted, NotificationKind.Commented, ["email"], "group:security") with { CommentBy = "user:bob" }, directory).ShouldBe(["Commented email user:carl Pending"]);
    }

    [Theory]
    [InlineData("slack", "room", false)]
    [InlineData(null, "user:ann", true)]
    public void Message_that_several_people_read_is_sent_while_one_of_them_has_to_vote(string? sharedChannel, string destination, bool isObsolete)
    {
        var approval = Given(Requested(Request(quorum: 2, from: [Ann.Self, Bob.Self])), Approved(Ann)).Approval!;
        var reason = new DeliveryPlanner(new FixedDirectory { SharedChannel = sharedChannel })
            .ObsoleteReason("slack", approval, NotificationKind.Requested, "user:ann", destination, asks: true);
        (reason is not null).ShouldBe(isObsolete);
    }

    [Theory]
    [InlineData(NotificationKind.Requested, true, "approval-requested")]
    [InlineData(NotificationKind.StageOpened, true, "approval-requested")]
    [InlineData(NotificationKind.StageOpened, false, "approval-progress")]
    [InlineData(NotificationKind.Delegated, true, "approval-requested")]
    [InlineData(NotificationKind.Reminder, true, "approval-reminder")]
    [InlineData(NotificationKind.Escalated, true, "approval-escalated")]
    [InlineData(NotificationKind.Commented, false, "approval-progress")]
    [InlineData(NotificationKind.Decided, false, "approval-decided")]
    [InlineData(NotificationKind.Undelivered, false, "approval-undelivered")]
    public void Message_has_the_template_of_its_event(NotificationKind kind, bool asks, string template) => MessageTemplates.For(kind, asks).ShouldBe(template);

    private static OutboxMessage MessageOf(Approval approval, NotificationKind kind, string[] channels, params string[] recipients) => new()
    {
        ApprovalId = approval.Id,
        Version = approval.Version,
        Event = kind,
        Priority = Priority.Normal,
        Channels = channels,
        Recipients = recipients,
        Approval = approval,
        CreatedAt = Start,
        Now = Start,
    };

    private static OutboxMessage WithPreferences(OutboxMessage message, PersonalPreferences ofAnn) =>
        message with { Preferences = new Dictionary<string, PersonalPreferences> { ["user:ann"] = ofAnn } };

    private static EarlierDelivery DeliveryBefore(string channel, DeliveryStatus status) => new()
    {
        Id = Guid.NewGuid(),
        Event = NotificationKind.Requested,
        Recipient = "user:ann",
        Channel = channel,
        Destination = "user:ann",
        Status = status,
        IsVoteRequest = true,
        IsLeased = false,
        CreatedAt = Start,
    };

    private static string[] Planned(OutboxMessage message, FixedDirectory? directory = null) =>
        [.. new DeliveryPlanner(directory ?? new FixedDirectory()).Plan(message).Deliveries.Select(Described)];

    private static string[] AfterFailure(OutboxMessage message, string recipient, params string[] fallbacks) =>
        [.. new DeliveryPlanner(new FixedDirectory()).PlanAfterFailure(message, recipient, fallbacks, "email").Select(Described)];

    private static string Described(NewDelivery delivery) => $"{delivery.Event} {delivery.Channel} {delivery.Recipient} {delivery.Status}";

    /// <summary>E-mail and Slack reach people, notifications in the app reach everybody but endpoints, and the webhook reaches endpoints.</summary>
    private sealed class FixedDirectory : IRecipientDirectory
    {
        public IReadOnlyList<ChannelTraits> Channels { get; } =
        [
            new("email", IsForPeople: true, CorrectsMessages: false),
            new("slack", IsForPeople: true, CorrectsMessages: true),
            new(ChannelNames.InApp, IsForPeople: true, CorrectsMessages: false, SendsMessages: false),
            new(ChannelNames.Webhook, IsForPeople: false, CorrectsMessages: false),
            new("github", IsForPeople: false, CorrectsMessages: false),
        ];

        /// <summary>The only one whom the channel github reaches; null for nobody.</summary>
        public string? ChannelOfService { get; init; }

        /// <summary>A channel with one destination that everybody reads; null for none.</summary>
        public string? SharedChannel { get; init; }

        /// <summary>The configured members of the group security.</summary>
        public IReadOnlyList<string> Members { get; init; } = [];

        public IReadOnlyList<string> MembersOf(string recipient) => recipient == "group:security" ? Members : [];

        public RecipientDestinations DestinationsOf(string channel, string recipient)
        {
            if (channel == SharedChannel)
                return new RecipientDestinations(["room"]);
            var isReached = channel switch
            {
                ChannelNames.Webhook => Notification.IsEndpoint(recipient),
                ChannelNames.InApp => !Notification.IsEndpoint(recipient),
                "github" => recipient == ChannelOfService,
                _ => recipient.StartsWith("user:", StringComparison.Ordinal),
            };
            return isReached ? new RecipientDestinations([recipient]) : new RecipientDestinations([], MembersOf(recipient).Count > 0 ? null : "No address.");
        }
    }
}
