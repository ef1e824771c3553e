using Approvals.Application.Deliveries;
using Approvals.Channels.Deliveries;
using Approvals.Channels.InApp;
using Approvals.Channels.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Testing;

namespace Approvals.Channels.Tests.Deliveries;

public sealed class OutcomeRulesTests
{
    [Theory]
    [InlineData(0, 1, false, false)]
    [InlineData(0, 10, false, true)]
    [InlineData(1, 1, false, true)]
    [InlineData(0, 3600, true, false)]
    [InlineData(2, 3600, true, false)]
    public void Event_before_the_decision_is_dropped_if_its_endpoint_held_it_up_and_no_operator_asked_for_it(int attempts, int seconds, bool isManualRetry, bool isDropped)
    {
        var webhook = new FakeChannel("webhook") { IsForPeople = false };
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([webhook], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var decided = CommandSteps.Next(CommandSteps.Create(Guid.CreateVersion7(), created).After, created, Some.Cancel()).After;
        var delivery = DeliveryOf(decided, "webhook", "webhook", created) with
        {
            Recipient = Notification.DefaultWebhook,
            Attempts = attempts,
            DatabaseTime = created.AddSeconds(seconds),
            AttemptsBefore = isManualRetry ? 1 : 0,
        };

        (rules.OutcomeWithoutSending(delivery, webhook)?.Status == DeliveryStatus.Dropped).ShouldBe(isDropped);
    }

    [Theory]
    [InlineData(NotificationKind.StageOpened, "user:ci", true)]
    [InlineData(NotificationKind.Escalated, "user:ci", true)]
    [InlineData(NotificationKind.VoteCast, "user:ci", false)]
    [InlineData(NotificationKind.Escalated, Notification.DefaultWebhook, false)]
    public void Retry_by_an_operator_after_the_decision_tells_nobody_that_the_approval_is_open(NotificationKind kind, string recipient, bool isDropped)
    {
        var slack = new FakeChannel("slack");
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([slack], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var decided = CommandSteps.Next(CommandSteps.Create(Guid.CreateVersion7(), created).After, created, Some.Cancel()).After;
        var delivery = DeliveryOf(decided, "slack", "ci", created) with
        {
            Event = kind,
            Recipient = recipient,
            Template = MessageTemplates.For(kind, asks: false),
            AttemptsBefore = 1,
        };

        (rules.OutcomeWithoutSending(delivery, slack)?.Status == DeliveryStatus.Dropped).ShouldBe(isDropped);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Requester_is_told_of_a_failed_message_and_not_of_a_failed_update(bool updateOnly)
    {
        var slack = new FakeChannel("slack") { CorrectsMessages = true };
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([slack, new InAppChannel()], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var decided = CommandSteps.Next(CommandSteps.Create(Guid.CreateVersion7(), created).After, created, Some.Cancel()).After;
        var delivery = DeliveryOf(decided, "slack", "ann", created) with
        {
            Version = decided.Version,
            Event = NotificationKind.Decided,
            Template = "approval-decided",
            UpdateOnly = updateOnly,
            Reference = "C1/1",
        };

        var outcome = rules.Of(delivery, new SendResult.GiveUp("The channel is archived."), created, TimeSpan.Zero);

        outcome.Status.ShouldBe(DeliveryStatus.Failed);
        (outcome.IfAllFailed is { Count: > 0 }).ShouldBe(!updateOnly);
    }

    [Theory]
    [InlineData(ResultOutcome.Succeeded, false, true)]
    [InlineData(ResultOutcome.Succeeded, true, false)]
    [InlineData(ResultOutcome.Failed, false, false)]
    [InlineData(null, false, false)]
    public void Delayed_failure_is_dropped_only_after_a_later_success(ResultOutcome? later, bool updateOnly, bool isDropped)
    {
        var slack = new FakeChannel("slack") { CorrectsMessages = true };
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([slack], options)), options, new Random(1));
        var delivery = DeliveryOf(Messages.Retried(later), "slack", "ann", DateTimeOffset.UnixEpoch) with
        {
            Event = NotificationKind.ResultReported,
            Template = MessageTemplates.Failed,
            UpdateOnly = updateOnly,
            Reference = "C1/1",
        };

        (rules.OutcomeWithoutSending(delivery, slack)?.Status == DeliveryStatus.Dropped).ShouldBe(isDropped);
    }

    [Fact]
    public void Refused_update_before_the_decision_is_dropped()
    {
        var discord = new FakeChannel("discord") { CorrectsMessages = true };
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([discord], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var approval = CommandSteps.Create(Guid.CreateVersion7(), created).After;
        var delivery = DeliveryOf(approval, "discord", "webhook", created) with
        {
            Priority = IDeliveryQueue.UpdatePriority,
            UpdateOnly = true,
            Reference = "1",
        };

        rules.Of(delivery, new SendResult.GiveUp("The thread is archived."), created, TimeSpan.Zero).Status.ShouldBe(DeliveryStatus.Dropped);
    }

    [Theory]
    [InlineData(true, 1, DeliveryStatus.Pending)]
    [InlineData(true, 48, DeliveryStatus.Failed)]
    [InlineData(false, 1, DeliveryStatus.Failed)]
    public void Waiting_for_a_rate_limit_uses_up_no_attempts_for_as_long_as_the_schedule_takes(bool isRateLimited, int hours, DeliveryStatus status)
    {
        var slack = new FakeChannel("slack");
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([slack, new InAppChannel()], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var approval = CommandSteps.Create(Guid.CreateVersion7(), created).After;
        var delivery = DeliveryOf(approval, "slack", "ann", created) with
        {
            Attempts = options.Retry.Schedule.Count,
            IsVoteRequest = true,
        };

        var outcome = rules.Of(delivery, new SendResult.TryLater("Wait.", 429, TimeSpan.FromSeconds(37)) { IsRateLimited = isRateLimited }, created.AddHours(hours), TimeSpan.Zero);

        outcome.Status.ShouldBe(status);
        (outcome.Attempt is null).ShouldBe(status == DeliveryStatus.Pending);
        outcome.After.ShouldBe(status == DeliveryStatus.Pending ? TimeSpan.FromSeconds(37) : TimeSpan.Zero);
    }

    [Theory]
    [InlineData(true, 2, 1, 2, true)]
    [InlineData(true, 3, 1, 5, false)]
    [InlineData(true, 3, 48, 10, true)]
    [InlineData(false, 3, 1, 10, true)]
    public void Long_delays_of_the_schedule_are_shorter_during_an_outage_and_use_up_no_attempts(bool isOutage, int attempts, int hours, int minutes, bool isCounted)
    {
        var email = new FakeChannel("email");
        var options = new ChannelsOptions();
        var rules = new OutcomeRules(new DeliveryPlanner(new ChannelDirectory([email], options)), options, new Random(1));
        var created = DateTimeOffset.UnixEpoch;
        var approval = CommandSteps.Create(Guid.CreateVersion7(), created).After;
        var delivery = DeliveryOf(approval, "email", "ann", created) with { Attempts = attempts, IsVoteRequest = true };

        var outcome = rules.Of(delivery, new SendResult.TryLater("Connection refused.") { IsOutage = isOutage }, created.AddHours(hours), TimeSpan.Zero);

        outcome.Status.ShouldBe(DeliveryStatus.Pending);
        outcome.After.ShouldBeInRange(TimeSpan.FromMinutes(minutes), TimeSpan.FromMinutes(minutes * 1.2));
        outcome.After.ShouldNotBe(TimeSpan.FromMinutes(minutes), "messages that failed together are not sent again together");
        (outcome.Attempt is not null).ShouldBe(isCounted);
    }

    private static LeasedDelivery DeliveryOf(Approval approval, string channel, string destination, DateTimeOffset created) => new()
    {
        Id = Guid.NewGuid(),
        ApprovalId = approval.Id,
        Version = 1,
        Event = NotificationKind.Requested,
        Recipient = Some.Ann.Self.Text,
        Channel = channel,
        Destination = destination,
        Template = "approval-requested",
        Priority = Priority.Normal,
        Attempts = 0,
        IsVoteRequest = false,
        UpdateOnly = false,
        IsHeld = false,
        Digest = null,
        Note = null,
        Reference = null,
        DisabledBecause = null,
        Fallbacks = [],
        CreatedAt = created,
        DatabaseTime = created,
        LeasedUntil = created.AddMinutes(1),
        Approval = approval,
    };
}
