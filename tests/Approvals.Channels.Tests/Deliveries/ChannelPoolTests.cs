using Akka.Actor;
using Akka.TestKit.Xunit2;
using Approvals.Actors;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Review;
using Approvals.Application.Timers;
using Approvals.Channels.Deliveries;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Facts.Notices;
using Approvals.Testing;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Channels.Tests.Deliveries;

/// <summary>What happens to the pools of the channels when something crashes, hangs or is slow, in virtual time.</summary>
public sealed class ChannelPoolTests : TestKit
{
    private static readonly CrashEvidence Suspect = new() { Isolation = Isolation.Brief };

    private readonly FakeTimeProvider time = new(DateTimeOffset.UnixEpoch);
    private readonly DeliveryMetrics metrics = new();
    private readonly ScriptedQueue queue = new();
    private readonly FakeChannel email = new("email");
    private readonly FakeChannel slack = new("slack") { CorrectsMessages = true };
    private readonly PoolServices services;
    private readonly IActorRef supervisor;
    private Func<string, bool> startsWell = _ => true;
    private int starts;

    public ChannelPoolTests()
        : base(ManualScheduler.Setting + "\nakka.loglevel = WARNING")
    {
        var options = new ChannelsOptions { Delivery = new DeliveryOptions { Concurrency = 4, PerDestination = 4 }, Digest = new DigestOptions { After = 0 } };
        var planner = new DeliveryPlanner(new ChannelDirectory([email, slack], options));
        var outcomes = new OutcomeWriter(queue, "test", metrics, time, NullLogger.Instance);
        outcomes.Start(Sys);
        services = new PoolServices
        {
            Owner = "test",
            Options = options,
            Queue = queue,
            DisplayNames = new NoDisplayNames(),
            Rules = new OutcomeRules(planner, options, new Random(1)),
            Crashes = new CrashRules(new ChannelDirectory([email, slack], options)),
            Gate = new AttemptGate(time, options.Delivery.Lease),
            Outcomes = outcomes,
            Shards = new AllShards(),
            Clock = new DatabaseClock(time),
            Time = time,
            Metrics = metrics,
            Preferences = new NoPreferences(),
            // No request in these tests names a group.
            Members = new MemberRecipients(planner, members: null!, preferences: null!),
            Announcements = null!,
            RequestNotices = new RequestNoticeReader(new NoRelatedRequests(), new NoDisplayNames(), new NoStartGroups()),
        };
        supervisor = Sys.ActorOf(Props.CreateBy(new ActorProducer<ChannelSupervisor>(() => new ChannelSupervisor(["email", "slack"], name =>
        {
            CountStart(name);
            return new ChannelPool(name, name == "email" ? email : slack, services);
        }, metrics))), "channels");
    }

    private ManualScheduler Scheduler => (ManualScheduler)Sys.Scheduler;

    [Fact]
    public async Task Due_deliveries_are_sent_and_their_outcomes_are_written()
    {
        Post(email, 10);
        await Eventually.Async(() => queue.Outcomes.Count == 10);
        queue.Outcomes.ShouldAllBe(outcome => outcome.Status == DeliveryStatus.Sent);
    }

    [Fact]
    public async Task Suspect_is_marked_after_other_attempts_have_ended_and_is_sent_after_the_mark_is_stored()
    {
        var (neighbor, suspect, stored) = (Hold(email), Hold(slack), new TaskCompletionSource());
        queue.Marking = stored.Task;
        Post(email, 1);
        await Eventually.Async(() => email.Messages.Count == 1);
        Post(slack, 1, evidence: Suspect);
        await Eventually.Async(() => !services.Gate.Opened.IsCompleted);
        Post(email, 1);
        queue.Marks.ShouldBeEmpty();

        neighbor.SetResult(new SendResult.Delivered());
        await Eventually.Async(() => !queue.Marks.IsEmpty);
        (queue.Outcomes.Count, slack.Messages.Count).ShouldBe((1, 0));
        stored.SetResult();
        await Eventually.Async(() => slack.Messages.Count == 1);
        await CountPollsAsync();
        email.Messages.Count.ShouldBe(1, "the suspect runs alone");

        suspect.SetResult(new SendResult.Delivered());
        await Eventually.Async(() => email.Messages.Count == 2);
        queue.Marks.ShouldBe([1]);
    }

    [Fact]
    public async Task Suspects_take_turns_and_those_that_wait_use_up_no_attempt()
    {
        Hold(slack);
        Post(slack, 3, evidence: Suspect);
        await Eventually.Async(() => queue.Outcomes.Count == 2 && slack.Messages.Count == 1);
        queue.Outcomes.ShouldAllBe(outcome => outcome.Status == DeliveryStatus.Pending && outcome.Attempt == null && outcome.Error == null);
    }

    [Fact]
    public async Task Suspect_with_a_hanging_receiver_loses_its_mark_and_lets_other_deliveries_continue()
    {
        Hold(slack);
        Post(slack, 1, evidence: Suspect);
        await Eventually.Async(() => slack.Messages.Count == 1);
        Post(email, 1);

        time.Advance(SuspectAttempt.BriefLimit);

        await Eventually.Async(() => queue.Outcomes.Count == 1);
        queue.Outcomes.Single().Delivery.Channel.ShouldBe("email");
        queue.Marks.ShouldBe([1, null]);
    }

    [Fact]
    public async Task Suspect_that_was_interrupted_again_waits_for_a_slow_attempt_and_runs_alone_until_its_end()
    {
        var (neighbor, suspect) = (Hold(email), Hold(slack));
        Post(email, 1);
        await Eventually.Async(() => email.Messages.Count == 1);
        time.Advance(SuspectAttempt.BriefLimit * 2);
        Post(slack, 1, evidence: new CrashEvidence { Isolation = Isolation.Full });
        await Eventually.Async(() => !services.Gate.Opened.IsCompleted);

        neighbor.SetResult(new SendResult.Delivered());
        await Eventually.Async(() => slack.Messages.Count == 1);
        time.Advance(SuspectAttempt.BriefLimit * 2);
        await CountPollsAsync();
        suspect.SetResult(new SendResult.Delivered());

        await Eventually.Async(() => queue.Outcomes.Count == 2);
        queue.Marks.ShouldBe([1]);
    }

    [Fact]
    public async Task Suspect_is_not_marked_while_another_attempt_hangs()
    {
        Hold(email);
        Post(email, 1);
        await Eventually.Async(() => email.Messages.Count == 1);
        time.Advance(SuspectAttempt.BriefLimit);

        Post(slack, 1, evidence: Suspect);

        await Eventually.Async(() => queue.Outcomes.Count == 1);
        queue.Outcomes.Single().Status.ShouldBe(DeliveryStatus.Sent);
        queue.Marks.ShouldBe([null]);
    }

    [Fact]
    public async Task Shutdown_removes_the_mark_of_a_suspect_that_is_still_being_sent()
    {
        Hold(slack);
        Post(slack, 1, evidence: Suspect);
        await Eventually.Async(() => slack.Messages.Count == 1);
        services.Gate.Stop();
        await Eventually.Async(() => queue.Marks.Count == 2);
        queue.Marks.ShouldBe([1, null]);
    }

    [Fact]
    public async Task Delivery_waits_while_another_node_runs_its_approval_alone()
    {
        Post(slack, 1, evidence: Suspect with { IsAloneElsewhere = true });
        await Eventually.Async(() => queue.Outcomes.Count == 1);
        (queue.Outcomes.Single().Status, slack.Messages.Count, queue.Marks.Count).ShouldBe((DeliveryStatus.Pending, 0, 0));
    }

    [Fact]
    public async Task Gate_stays_open_for_as_long_as_it_was_closed_before_the_next_suspect_has_its_turn()
    {
        using (var first = services.Gate.TryEnter(isSuspect: true).ShouldNotBeNull())
        {
            (await first.TryRunAloneAsync(SuspectAttempt.BriefLimit)).ShouldBeTrue();
            services.Gate.TryEnter(isSuspect: false).ShouldBeNull();
            time.Advance(TimeSpan.FromSeconds(1));
        }

        services.Gate.TryEnter(isSuspect: false).ShouldNotBeNull().Dispose();
        services.Gate.TryEnter(isSuspect: true).ShouldBeNull();
        time.Advance(TimeSpan.FromSeconds(1));
        services.Gate.TryEnter(isSuspect: true).ShouldNotBeNull().Dispose();
    }

    [Fact]
    public async Task Slow_receiver_fills_only_the_places_of_its_channel_and_delays_no_other_channel()
    {
        var answers = new SemaphoreSlim(0);
        email.Answer = async (_, cancellationToken) =>
        {
            await answers.WaitAsync(cancellationToken);
            return new SendResult.Delivered();
        };
        Post(email, 10);
        await Eventually.Async(() => email.Messages.Count == 3);
        Post(slack, 10);
        await Eventually.Async(() => queue.Outcomes.Count == 10);
        email.Messages.Count.ShouldBe(3, "one of four places is kept for what is urgent");
        Post(email, 1, Priority.Critical);
        answers.Release(20);
        await Eventually.Async(() => queue.Outcomes.Count == 21);
    }

    [Fact]
    public async Task Crash_of_a_sender_pauses_its_channel_longer_each_time_while_other_channels_go_on()
    {
        queue.IsBroken = true;
        foreach (var pause in new[] { 0.2, 0.4, 0.8, 1.6, 3.2, 6.4, 12.8, 25.6, 30, 30 })
            await CrashAsync(pause);
        StatusOf(email).Fault.ShouldNotBeNull();
        StatusOf(slack).Fault.ShouldBeNull();
        // A successful delivery resets the length of the pause.
        Post(email, 1);
        await Eventually.Async(() => queue.Outcomes.Any(outcome => outcome.Delivery.Channel == "email"));
        // Because the outcome can be written before the pool has heard of it, we wait for the pool.
        await CountPollsAsync();
        StatusOf(email).ShouldBe(new ChannelStatus("email"));
        await CrashAsync(0.2);
    }

    [Fact]
    public async Task Delivery_that_hangs_keeps_its_place_no_longer_than_its_lease()
    {
        email.Answer = (_, _) => new TaskCompletionSource<SendResult>().Task;
        Post(email, 3);
        await Eventually.Async(() => email.Messages.Count == 3);
        email.Answer = (_, _) => FakeChannel.Delivered;
        Post(email, 1);
        email.Messages.Count.ShouldBe(3);
        await Eventually.Async(() =>
        {
            // Time is advanced repeatedly, because the actors set their timers after the sending began, and the channel pauses after the hanging
            // senders were stopped.
            AdvanceUntilLeased(services.Options.Delivery.Lease);
            return queue.Outcomes.Count == 1;
        });
    }

    [Fact]
    public async Task Pool_that_crashes_restarts_with_all_its_places()
    {
        email.Answer = (_, _) => new TaskCompletionSource<SendResult>().Task;
        Post(email, 3);
        await Eventually.Async(() => email.Messages.Count == 3);
        email.Answer = (_, _) => FakeChannel.Delivered;
        Sys.ActorSelection("/user/channels/email/pool").Tell(Kill.Instance);
        Post(email, 3);
        await Eventually.Async(() =>
        {
            AdvanceUntilLeased(TimeSpan.FromSeconds(0.25));
            SignalDue(email);
            return queue.Outcomes.Count == 3;
        });
    }

    [Fact]
    public async Task Pool_that_crashes_at_every_start_is_restarted_less_and_less_often_and_delays_no_other()
    {
        await Eventually.Async(() => Volatile.Read(ref starts) == 2, because: "the two pools have not started");
        startsWell = name => name != "email";
        Sys.ActorSelection("/user/channels/email/pool").Tell(Kill.Instance);
        // The first pool must not lease the delivery, because this queue never returns a lease.
        await Eventually.Async(() => StatusOf(email).Fault is not null);
        Post(email, 1);
        Post(slack, 1);
        await Eventually.Async(() => queue.Outcomes.Count == 1);
        await Eventually.Async(() =>
        {
            Scheduler.Advance(TimeSpan.FromSeconds(10));
            return Volatile.Read(ref starts) > 5;
        });
        StatusOf(email).Fault.ShouldBe("broken");
        startsWell = _ => true;
        await Eventually.Async(() =>
        {
            AdvanceUntilLeased(TimeSpan.FromSeconds(36));
            SignalDue(email);
            return queue.Outcomes.Count == 2;
        });
    }

    [Fact]
    public async Task Failing_destination_is_counted_until_it_works_again()
    {
        email.Answer = (_, _) => Task.FromResult<SendResult>(new SendResult.TryLater("down"));
        Post(email, services.Options.Breaker.Failures);
        await Eventually.Async(() => StatusOf(email).FailingDestinations == 1);
        email.Answer = (_, _) => FakeChannel.Delivered;
        time.Advance(services.Options.Breaker.Pause);
        Post(email, 1);
        await Eventually.Async(() => StatusOf(email).FailingDestinations == 0);
    }

    [Fact]
    public async Task Backlog_of_one_destination_is_sent_without_a_pause()
    {
        var pool = PoolOf(email, new DeliveryOptions { Concurrency = 64, PerDestination = 4 });
        Post(email, 100, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 100);
    }

    [Fact]
    public async Task Rate_limit_does_not_block_deliveries_of_normal_priority()
    {
        var pool = PoolOf(email, new DeliveryOptions { Concurrency = 64 }, new ChannelLimits { PerSecond = 1 });
        for (var sent = 1; sent <= 3; sent++)
        {
            Post(email, 1, to: pool);
            await Eventually.Async(() => queue.Outcomes.Count == sent);
            time.Advance(TimeSpan.FromSeconds(1));
        }
    }

    [Fact]
    public async Task Updates_beyond_their_rate_are_not_leased_and_delay_no_message()
    {
        var pool = PoolOf(slack, new DeliveryOptions { Concurrency = 64, PerDestination = 64 });
        Post(slack, 30, to: pool, isUpdate: true);
        await Eventually.Async(() => queue.Outcomes.Count == 5);
        Post(slack, 1, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 6);
        queue.Outcomes.Last().Delivery.UpdateOnly.ShouldBeFalse();
        time.Advance(TimeSpan.FromSeconds(7));
        Post(slack, 1, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 7);
        queue.Outcomes.Last().Delivery.UpdateOnly.ShouldBeFalse("messages come first");
        Post(slack, 0, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 8);
        queue.Outcomes.ShouldAllBe(outcome => outcome.Status == DeliveryStatus.Sent);
    }

    [Fact]
    public async Task Receiver_that_asks_to_wait_with_an_update_pauses_only_updates()
    {
        slack.Answer = (message, _) => message.UpdateOnly ? FakeChannel.Later(after: TimeSpan.FromSeconds(30)) : FakeChannel.Delivered;
        var pool = PoolOf(slack, new DeliveryOptions());
        Post(slack, 1, to: pool, isUpdate: true);
        await Eventually.Async(() => queue.Outcomes.Count == 1);
        Post(slack, 1, to: pool, isUpdate: true);
        Post(slack, 1, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 2);
        queue.Outcomes.Last().Status.ShouldBe(DeliveryStatus.Sent);
        time.Advance(TimeSpan.FromSeconds(37));
        Post(slack, 0, to: pool);
        await Eventually.Async(() => queue.Outcomes.Count == 3);
    }

    [Fact]
    public async Task Outcomes_of_deliveries_that_are_not_sent_are_written_before_more_are_leased()
    {
        var written = new TaskCompletionSource();
        queue.Writing = written.Task;
        Post(email, 100, disabledBecause: "gone");
        await Eventually.Async(() => queue.Writes == 1);
        (await CountPollsAsync()).ShouldBe(1);
        written.SetResult();
        await Eventually.Async(() => queue.Outcomes.Count == 100);
    }

    [Fact]
    public async Task Drain_finishes_the_deliveries_under_way_and_begins_no_new_ones()
    {
        var answer = new TaskCompletionSource<SendResult>();
        email.Answer = (_, _) => answer.Task;
        Post(email, 1);
        await Eventually.Async(() => email.Messages.Count == 1);
        var ended = supervisor.WatchAsync();
        supervisor.Tell(ChannelSupervisor.Drain.Instance);
        Post(email, 1);
        ended.IsCompleted.ShouldBeFalse();
        answer.SetResult(new SendResult.Delivered());
        await ended.WaitAsync(Eventually.DefaultDeadline);
        (email.Messages.Count, queue.Outcomes.Count).ShouldBe((1, 1));
    }

    private ChannelStatus StatusOf(FakeChannel channel) => metrics.Channels.FirstOrDefault(status => status.Name == channel.Name) ?? new ChannelStatus(channel.Name);

    protected override void AfterAll()
    {
        base.AfterAll();
        metrics.Dispose();
    }

    private void CountStart(string name)
    {
        Interlocked.Increment(ref starts);
        if (!startsWell(name))
            throw new InvalidOperationException("broken");
    }

    /// <summary>Makes a sender crash, and checks that its channel pauses for so many seconds.</summary>
    private async Task CrashAsync(double pause)
    {
        await EventFilter.Warning(contains: $"pausing the channel for {pause} s").ExpectOneAsync(Eventually.DefaultDeadline, () =>
        {
            Post(email, 1, isHeld: true);
            return Task.CompletedTask;
        });
        var polls = await CountPollsAsync();
        SignalDue(email);
        var sent = queue.Outcomes.Count;
        var slackPool = await Sys.ActorSelection("/user/channels/slack/pool").ResolveOne(Eventually.DefaultDeadline);
        Post(slack, 1);
        await Eventually.Async(() => queue.Outcomes.Count > sent);
        // Its sender has to end before time passes, because the longest pause is also the end of its lease.
        await Eventually.Async(() => !((ActorRefWithCell)slackPool).Children.Any());
        Scheduler.Advance(TimeSpan.FromSeconds(pause) - TimeSpan.FromMilliseconds(1));
        (await CountPollsAsync()).ShouldBe(polls);
        Scheduler.Advance(TimeSpan.FromMilliseconds(1));
        await Eventually.Async(() => queue.CountPolls("email") > polls);
    }

    /// <summary>How often the channel has queried for due deliveries, counted after it has handled all earlier messages.</summary>
    private async Task<int> CountPollsAsync()
    {
        await Sys.ActorSelection("/user/channels/email/pool").Ask<ActorIdentity>(new Identify(null), Eventually.DefaultDeadline);
        return queue.CountPolls("email");
    }

    /// <summary>Makes the channel answer when the test sets the result.</summary>
    private static TaskCompletionSource<SendResult> Hold(FakeChannel channel)
    {
        var answer = new TaskCompletionSource<SendResult>();
        channel.Answer = (_, _) => answer.Task;
        return answer;
    }

    /// <summary>Stops the time once the due deliveries are leased. Otherwise, a step could end a lease before its sender has run.</summary>
    private void AdvanceUntilLeased(TimeSpan step) => queue.IfAnyIsDue(() => Scheduler.Advance(step));

    private void SignalDue(FakeChannel channel) => supervisor.Tell(new ChannelSupervisor.DeliveriesDue(channel.Name));

    private IActorRef PoolOf(FakeChannel channel, DeliveryOptions delivery, ChannelLimits? limits = null)
    {
        var options = new ChannelsOptions { Delivery = delivery, Digest = new DigestOptions { After = 0 }, Limits = limits is null ? [] : new Dictionary<string, ChannelLimits> { [channel.Name] = limits } };
        return Sys.ActorOf(Props.CreateBy(new ActorProducer<ChannelPool>(() => new ChannelPool(channel.Name, channel, services with { Options = options }))));
    }

    private void Post(
        FakeChannel channel, int count, Priority priority = Priority.Normal, bool isHeld = false, string? disabledBecause = null, IActorRef? to = null,
        bool isUpdate = false, CrashEvidence? evidence = null)
    {
        for (var i = 0; i < count; i++)
        {
            var approval = CommandSteps.Create(Guid.CreateVersion7(), DateTimeOffset.UnixEpoch).After;
            var recipient = approval.Request.Stages[0].Rules[0].From[0].Text;
            queue.Add(new LeasedDelivery
            {
                Id = Guid.NewGuid(),
                ApprovalId = approval.Id,
                Version = 1,
                Event = NotificationKind.Requested,
                Recipient = recipient,
                Channel = channel.Name,
                Destination = recipient,
                Template = "approval-requested",
                Priority = isUpdate ? IDeliveryQueue.UpdatePriority : priority,
                Attempts = 0,
                IsVoteRequest = !isUpdate,
                UpdateOnly = isUpdate,
                IsHeld = isHeld,
                Digest = null,
                Note = null,
                Reference = isUpdate ? "earlier" : null,
                DisabledBecause = disabledBecause,
                Fallbacks = [],
                CreatedAt = approval.CreatedAt,
                DatabaseTime = time.GetUtcNow(),
                LeasedUntil = time.GetUtcNow().AddMinutes(1),
                Approval = approval,
                Evidence = evidence ?? CrashEvidence.None,
            });
        }

        (to ?? supervisor).Tell(new ChannelSupervisor.DeliveriesDue(channel.Name, IsUrgent: priority >= Priority.High));
    }

    private sealed class NoDisplayNames : IDisplayNames
    {
        public Task<IReadOnlyDictionary<Principal, string>> FindAsync(
            IEnumerable<Principal> principals, DateTimeOffset at, CancellationToken cancellationToken) =>
            Task.FromResult<IReadOnlyDictionary<Principal, string>>(new Dictionary<Principal, string>());
    }

    private sealed class NoPreferences : IPreferenceStore
    {
        public Task<PersonalPreferences> FindAsync(UserKey user, CancellationToken cancellationToken) => Task.FromResult(PersonalPreferences.None);

        public Task PutAsync(UserKey user, PersonalPreferences preferences, CancellationToken cancellationToken) => throw new NotSupportedException();

        public Task<bool> TryReplaceAsync(UserKey user, PersonalPreferences read, PersonalPreferences preferences, CancellationToken cancellationToken) => throw new NotSupportedException();
    }
}
