using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;
using Approvals.Storage.Tests.Journal;
using Approvals.Storage.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Deliveries;

/// <summary>The delivery queue. One node at a time leases a delivery, and only the node with the lease can store the outcome.</summary>
public abstract class DeliveryContract : JournalContract
{
    private static readonly IReadOnlyList<short> Everywhere = new AllShards().Hosted;

    /// <summary>A lease that expires immediately, as if its node had crashed.</summary>
    private static readonly TimeSpan Instant = TimeSpan.FromMilliseconds(1);

    private IOutbox Outbox => Services.GetRequiredService<IOutbox>();

    private IDeliveryQueue Queue => Services.GetRequiredService<IDeliveryQueue>();

    [Fact]
    public async Task Outbox_message_is_planned_once_and_its_deliveries_are_leased_once()
    {
        var created = await CreatedAsync();
        var first = await PlanAsync("left", places: 1);
        (first.Planned, first.Leased.Count).ShouldBe((1, 1));
        first.Leased[0].Approval!.Version.ShouldBe(created.Version);
        (await PlanAsync("right")).Planned.ShouldBe(0);
        (await LeaseAsync("right")).Select(delivery => delivery.Destination).ShouldBe(["user:bob"], "the one that there was no room for");
        (await LeaseAsync("right")).ShouldBeEmpty();
        (await Database.CountAsync("approval_intents", created.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Outbox_message_about_a_comment_names_its_author()
    {
        var created = await CreatedAsync();
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Comment(Some.Ann, "Why?"), Some.Approve(Some.Bob)))).ShouldBeTrue();
        (await PlansAsync()).Select(plan => plan.Message.CommentBy).ShouldBe([null, "user:ann", null]);
    }

    [Fact]
    public async Task Delivery_plan_is_written_only_if_it_is_the_first_for_its_approval()
    {
        var created = await CreatedAsync();
        var early = await PlansAsync();
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        var late = await PlansAsync();
        (early.Count, late.Count).ShouldBe((1, 2));
        (await Outbox.WriteAsync(early, default)).ShouldBe([created.Id]);
        (await Outbox.WriteAsync(late, default)).ShouldBeEmpty("what came later is planned with what was written meanwhile");
        (await PlanAsync("left")).Planned.ShouldBe(1);
        (await PlansAsync()).ShouldBeEmpty();
    }

    [Fact]
    public async Task Delivery_that_exists_does_not_keep_the_others_of_its_plan_from_being_written()
    {
        var (existing, other) = (MailTo("user:ann", NotificationKind.Commented), MailTo("user:bob", NotificationKind.Commented));
        var commented = await CommentAsync(await AskedAsync(), existing);
        (await AppendAsync(CommandSteps.Next(commented, await NowAsync(), Some.Comment(Some.Ann, "And?")))).ShouldBeTrue();
        var message = (await Outbox.ReadAsync(WorkQuery.Of([commented.Id], 1), people => people, default)).ShouldHaveSingleItem();

        (await Outbox.WriteAsync([new DeliveryPlan(message, [existing, other], [], [])], default)).ShouldBe([commented.Id]);

        (await Database.CountAsync("approval_notifications", commented.Id)).ShouldBe(4);
        (await Database.CountAsync("approval_intents", commented.Id)).ShouldBe(0);
    }

    [Fact]
    public async Task Outbox_uses_a_state_from_memory_only_while_it_is_the_stored_one()
    {
        var (created, recent) = (await CreatedAsync(), new RecentCommits());
        recent.Add(created);
        var outbox = ActivatorUtilities.CreateInstance<Storage.Deliveries.Outbox>(Services, recent);
        (await StateAsync()).ShouldBeSameAs(created);
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        (await StateAsync()).ShouldBeOfType<Approval.Decided>();

        async Task<Approval> StateAsync() => (await outbox.ReadAsync(WorkQuery.Of([created.Id], 1), people => people, default))[0].Approval;
    }

    [Fact]
    public async Task Outbox_keeps_the_state_that_it_did_not_read_because_it_was_in_memory()
    {
        var (created, recent) = (await CreatedAsync(), new RecentCommits());
        recent.Add(created);
        var restored = new Storage.Deliveries.RestoredApprovals(recent);
        var head = restored.Retain([created.Id]).ShouldHaveSingleItem();
        recent.Remove(created);

        var states = await Services.GetRequiredService<SqlDatabase>().Deliveries.QueryAsync(
            "SELECT id AS approval_id, head_hash, NULL AS request, NULL AS state FROM approval_requests WHERE head_hash = @head",
            new { head }, restored.Of, default);

        states.ShouldHaveSingleItem().ShouldBeSameAs(created);
    }

    [Fact]
    public async Task Channel_is_due_only_while_it_has_a_delivery_to_send()
    {
        await CreatedAsync();
        (await DueAsync()).ShouldBeEmpty();
        await PlanAsync("left", places: 0);
        (await DueAsync()).ShouldBe(["email"]);
        await LeaseAsync("left");
        (await DueAsync()).ShouldBeEmpty();

        async Task<IReadOnlyList<string>> DueAsync() => (await Queue.FindDueAsync(Everywhere, ["email", "slack"], default)).Channels;
    }

    [Fact]
    public async Task Outbox_messages_are_due_until_their_deliveries_are_written()
    {
        await Queue.FindDueAsync(Everywhere, [], default);
        await CreatedAsync();
        (await Queue.FindDueAsync(Everywhere, [], default)).HasMessages.ShouldBeTrue();
        await PlanAsync("left", places: 0);
        (await Outbox.ReadAsync(WorkQuery.Of(Everywhere, 10), _ => [], default)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Delivery_outcome_is_ignored_after_the_lease_was_lost()
    {
        await CreatedAsync();
        var delivery = (await PlanAsync("left", TimeSpan.FromMilliseconds(1))).Leased[0];
        IReadOnlyList<LeasedDelivery> again = [];
        await Eventually.Async(async () => (again = await LeaseAsync("right")).Any(taken => taken.Id == delivery.Id));
        await Queue.WriteOutcomesAsync("left", [Sent(delivery)], default);
        (await StatusAsync(delivery)).ShouldBe(DeliveryStatus.Pending);
        await Queue.WriteOutcomesAsync("right", [Sent(delivery)], default);
        (await StatusAsync(delivery)).ShouldBe(DeliveryStatus.Sent);
    }

    [Theory]
    [InlineData("left", Isolation.None)]
    [InlineData("right", Isolation.Brief)]
    public async Task Expired_lease_makes_a_suspect_only_for_another_process_and_counts_no_crash(string next, Isolation isolation)
    {
        await CreatedAsync();
        var first = (await PlanAsync("left", Instant, places: 1)).Leased.ShouldHaveSingleItem();
        first.Evidence.ShouldBe(CrashEvidence.None);
        var again = await TakeOverAsync(next, first);
        (again.Evidence.Isolation, again.Evidence.Crashes).ShouldBe((isolation, 0));
    }

    [Fact]
    public async Task Suspect_remains_one_when_it_is_postponed_and_is_cleared_by_an_attempt()
    {
        var suspect = await SuspectAsync();
        await Queue.WriteOutcomesAsync("right", [new DeliveryOutcome { Delivery = suspect, Status = DeliveryStatus.Pending }], default);
        (await TakeOverAsync("right", suspect)).Evidence.Isolation.ShouldBe(Isolation.Brief);

        var marked = await MarkAsync("right", suspect, 1);
        await Queue.WriteOutcomesAsync("right", [Failed(marked) with { Status = DeliveryStatus.Pending, After = TimeSpan.Zero }], default);

        (await TakeOverAsync("third", suspect)).Evidence.ShouldBe(CrashEvidence.None);
    }

    [Theory]
    [InlineData("third", 1)]
    [InlineData("right", 0)]
    public async Task Crash_is_counted_when_another_process_takes_over_a_delivery_that_ran_alone(string next, int crashes)
    {
        var suspect = await SuspectAsync();
        await MarkAsync("right", suspect, 1, Instant);
        (await TakeOverAsync(next, suspect, Instant)).Evidence.Crashes.ShouldBe(crashes);
        (await TakeOverAsync("fourth", suspect)).Evidence.Crashes.ShouldBe(crashes, "it did not run alone the second time");
    }

    [Fact]
    public async Task Crash_after_the_mark_was_removed_is_not_counted_and_leads_to_full_isolation()
    {
        var suspect = await SuspectAsync();
        await MarkAsync("right", suspect, 1);
        await MarkAsync("right", suspect, null, Instant);
        var again = await TakeOverAsync("third", suspect);
        (again.Evidence.Isolation, again.Evidence.Crashes).ShouldBe((Isolation.Full, 0));
        (await Queue.MarkAloneAsync([suspect.Id], 1, Terms("right", null, 1), default)).ShouldBeEmpty("the lease was lost");
    }

    [Fact]
    public async Task Delivery_knows_the_lease_the_mark_and_the_crash_of_another_delivery_of_its_approval()
    {
        await CreatedAsync();
        var first = (await PlanAsync("left", places: 1)).Leased.ShouldHaveSingleItem();
        var second = (await LeaseAsync("right")).ShouldHaveSingleItem();
        (second.Evidence.Isolation, second.Evidence.IsAloneElsewhere).ShouldBe((Isolation.Brief, false));

        await MarkAsync("left", first, 1);
        var waiting = (await MarkAsync("right", second, null)).Evidence;
        (waiting.IsAloneElsewhere, waiting.OtherCrashes.Count).ShouldBe((true, 0));

        await MarkAsync("left", first, 1, Instant);
        await Eventually.Async(async () => !(second = await MarkAsync("right", second, null)).Evidence.IsAloneElsewhere);
        second.Evidence.OtherCrashes.ShouldBe([new DeliveryCrash("email", first.Destination, InDigest: false, 1)]);
    }

    [Fact]
    public async Task Crash_of_an_update_is_remembered_when_a_newer_update_replaces_it()
    {
        var (older, newer) = (UpdateForAnn(), UpdateForAnn());
        var approval = await CommentAsync(await AskedAsync(), older);
        var update = (await LeaseAsync("left")).ShouldHaveSingleItem();
        await MarkAsync("left", update, 1, Instant);
        await Queue.WriteOutcomesAsync("right", [Sent(await TakeOverAsync("right", update))], default);

        await CommentAsync(approval, newer, older.Id);

        (await LeaseAsync("right")).ShouldHaveSingleItem().Evidence.OtherCrashes.ShouldHaveSingleItem().Count.ShouldBe(1);
    }

    [Fact]
    public async Task Retry_by_an_operator_clears_the_crashes_of_the_approval_and_runs_alone()
    {
        await CreatedAsync();
        var both = (await PlanAsync("left")).Leased;
        await MarkAsync("left", both[0], 2, Instant);
        await Queue.WriteOutcomesAsync("left", [Failed(both[1])], default);
        await Queue.WriteOutcomesAsync("right", [Failed(await TakeOverAsync("right", both[0]))], default);

        await Services.GetRequiredService<IDeliveryLog>().RetryAsync(both[1].Id, null, default);

        var evidence = (await TakeOverAsync("right", both[1])).Evidence;
        (evidence.Isolation, evidence.Crashes, evidence.OtherCrashes.Count).ShouldBe((Isolation.Full, 0, 0));
    }

    [Fact]
    public async Task Concurrent_retries_of_failures_queue_a_failed_delivery_once_and_never_a_sent_one()
    {
        await CreatedAsync();
        var both = (await PlanAsync("left")).Leased;
        await Queue.WriteOutcomesAsync("left", [Sent(both[0]), Failed(both[1]) with { Status = DeliveryStatus.Failed }], default);
        var deliveries = Services.GetRequiredService<IRecentDeliveries>();

        var queued = await Task.WhenAll(both.Concat(both).Select(delivery => deliveries.RetryIfFailedAsync(delivery.Id, default)));

        queued.Count(isQueued => isQueued).ShouldBe(1);
        (await StatusAsync(both[0])).ShouldBe(DeliveryStatus.Sent);
        (await StatusAsync(both[1])).ShouldBe(DeliveryStatus.Pending);
    }

    [Fact]
    public async Task Repeated_failure_does_not_end_the_next_lease_of_the_same_node()
    {
        await CreatedAsync();
        var first = (await PlanAsync("left", TimeSpan.FromSeconds(30))).Leased[0];
        var failure = Failed(first) with { Status = DeliveryStatus.Pending, After = TimeSpan.Zero };
        await Queue.WriteOutcomesAsync("left", [failure], default);
        IReadOnlyList<LeasedDelivery> again = [];
        await Eventually.Async(async () => (again = await LeaseAsync("left")).Count > 0);
        await Queue.WriteOutcomesAsync("left", [failure], default);
        await Queue.WriteOutcomesAsync("left", [Sent(again.ShouldHaveSingleItem())], default);
        (await StatusAsync(first)).ShouldBe(DeliveryStatus.Sent);
    }

    [Fact]
    public async Task Deliveries_to_one_destination_are_in_order_and_have_the_reference_of_the_earlier_one()
    {
        var created = await CreatedAsync();
        var first = (await PlanAsync("left")).Leased;
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        var later = await PlanAsync("left", corrects: true);
        (later.Planned, later.Leased.Count).ShouldBe((1, 0), "the earlier ones are under way");
        await Queue.WriteOutcomesAsync("left", [.. first.Select(Sent)], default);
        var decided = await LeaseAsync("left");
        decided.Select(delivery => delivery.Event).Distinct().ShouldBe([NotificationKind.Decided]);
        decided.ShouldAllBe(delivery => delivery.Reference == "reference");
    }

    [Fact]
    public async Task Delivery_has_the_reference_of_the_message_that_was_sent_last_also_if_an_operator_sent_an_older_one_again()
    {
        var created = await CreatedAsync();
        var asked = (await PlanAsync("left")).Leased.Single(delivery => delivery.Destination == "user:ann");
        await Queue.WriteOutcomesAsync("left", [Sent(asked) with { Reference = "first" }], default);
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        var decided = (await PlanAsync("left", corrects: true)).Leased.Single(delivery => delivery.Destination == "user:ann");
        decided.Reference.ShouldBe("first");
        await Queue.WriteOutcomesAsync("left", [Sent(decided) with { Reference = "second" }], default);
        // SQLite stores whole milliseconds.
        var sentAt = await NowAsync();
        await Eventually.Async(async () => await NowAsync() > sentAt);

        var again = await LeaseAgainAsync(asked);
        again.Reference.ShouldBe("second");
        await Queue.WriteOutcomesAsync("left", [Sent(again) with { Reference = "third" }], default);
        (await LeaseAgainAsync(decided)).Reference.ShouldBe("third");

        async Task<LeasedDelivery> LeaseAgainAsync(LeasedDelivery delivery)
        {
            await Services.GetRequiredService<IDeliveryLog>().RetryAsync(delivery.Id, null, default);
            return (await LeaseAsync("left")).Single(leased => leased.Destination == "user:ann");
        }
    }

    [Fact]
    public async Task Update_replaces_the_one_that_waits_and_follows_the_one_that_is_being_sent()
    {
        var approval = await AskedAsync();
        var (first, second, third) = (UpdateForAnn(), UpdateForAnn(), UpdateForAnn());
        approval = await CommentAsync(approval, first);
        approval = await CommentAsync(approval, second, first.Id);
        var sending = (await LeaseAsync("left")).ShouldHaveSingleItem();
        sending.Id.ShouldBe(second.Id);
        await CommentAsync(approval, third, second.Id);
        (await LeaseAsync("left")).ShouldBeEmpty();
        await Queue.WriteOutcomesAsync("left", [Sent(sending)], default);
        (await LeaseAsync("left")).ShouldHaveSingleItem().Id.ShouldBe(third.Id);
        (await LogAsync(sending)).ShouldNotContain(delivery => delivery.Id == sending.Id, "it notified nobody");
    }

    [Fact]
    public async Task Update_waits_for_later_messages_that_are_due_and_delays_them_only_while_it_is_sent()
    {
        var news = UpdateForAnn() with { Event = NotificationKind.Commented, UpdateOnly = false };
        var (update, later) = (UpdateForAnn(), news with { Id = Guid.CreateVersion7() });
        var approval = await CommentAsync(await CommentAsync(await AskedAsync(), update), news);
        await SendNextAsync(news);
        var sending = (await LeaseAsync("left")).ShouldHaveSingleItem();
        sending.Id.ShouldBe(update.Id);
        await CommentAsync(approval, later);
        (await LeaseAsync("left")).ShouldBeEmpty();
        await Queue.WriteOutcomesAsync("left", [Sent(sending)], default);
        await SendNextAsync(later);

        async Task SendNextAsync(NewDelivery expected)
        {
            var next = (await LeaseAsync("left")).ShouldHaveSingleItem();
            next.Id.ShouldBe(expected.Id);
            await Queue.WriteOutcomesAsync("left", [Sent(next)], default);
        }
    }

    [Fact]
    public async Task Update_is_no_backlog_and_is_leased_only_where_its_priority_is_taken()
    {
        await CommentAsync(await AskedAsync(), UpdateForAnn());
        (await Queue.BacklogAsync(10, default)).ShouldBe(0);
        (await Services.GetRequiredService<IBacklogReader>().WaitingAsync(default)).Backlog.ShouldBe(0);
        var terms = Terms("left", null, 10) with { Capacities = [new ChannelCapacity("email", 10, Priority.Low)] };
        (await Queue.LeaseAsync(WorkQuery.Of(Everywhere, 100), terms, default)).ShouldBeEmpty();
        (await LeaseAsync("left")).ShouldHaveSingleItem().Priority.ShouldBe(IDeliveryQueue.UpdatePriority);
    }

    [Fact]
    public async Task Decision_does_not_wait_for_a_slow_delivery_that_it_does_not_correct()
    {
        var created = await CreatedAsync();
        await PlanAsync("left");
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        await PlanAsync("left", places: 0);
        IReadOnlyList<LeasedDelivery> decided = [];
        await Eventually.Async(async () => (decided = await LeaseAsync("right")).Count > 0);
        decided.ShouldAllBe(delivery => delivery.Event == NotificationKind.Decided);
    }

    [Fact]
    public async Task Decision_does_not_wait_for_a_failed_delivery_and_is_tried_once_at_a_failing_destination()
    {
        var created = await CreatedAsync();
        var first = (await PlanAsync("left")).Leased;
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        await PlanAsync("left", places: 0);
        await Queue.WriteOutcomesAsync("left", [.. first.Select(Failed)], default);
        for (var i = 0; i < 2; i++)
        {
            var decided = (await LeaseAsync("left", decisionsOnly: "user:ann", corrects: true)).Where(delivery => delivery.Destination == "user:ann").ToList();
            decided.Select(delivery => delivery.Event).ShouldBe(i == 0 ? [NotificationKind.Decided] : []);
            await Queue.WriteOutcomesAsync("left", [.. decided.Select(delivery => Failed(delivery) with { After = TimeSpan.Zero })], default);
        }
    }

    [Fact]
    public async Task Failing_destination_gets_one_decision_at_a_time_before_older_deliveries()
    {
        for (var i = 0; i < 3; i++)
        {
            var created = await CreatedAsync();
            (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        }

        await PlanAsync("left", places: 0);
        // On a channel that corrects messages, Bob's decisions wait for his leased deliveries. On others they would become due after 250 ms.
        for (var i = 0; i < 3; i++)
            (await LeaseAsync("left", decisionsOnly: "user:ann", corrects: true)).Where(delivery => delivery.Destination == "user:ann").ShouldHaveSingleItem().Event.ShouldBe(NotificationKind.Decided);
        (await LeaseAsync("left", decisionsOnly: "user:ann", corrects: true)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Approval_that_cannot_be_read_does_not_delay_the_deliveries_of_others()
    {
        var (planned, damaged, unplanned, sound) = (await CreatedAsync(), await CreatedAsync(), await CreatedAsync(), await CreatedAsync());
        await Database.QueryAsync($"UPDATE approval_requests SET state = '{{}}' WHERE id = {Database.Literal(unplanned.Id)}");
        (await PlanAsync("left", places: 0)).Planned.ShouldBe(3, "not of the one that cannot be read");
        await Database.QueryAsync($"UPDATE approval_requests SET state = '{{}}' WHERE id = {Database.Literal(damaged.Id)}");
        (await LeaseAsync("left")).Select(delivery => delivery.ApprovalId).Distinct().Order().ShouldBe(new[] { planned.Id, sound.Id }.Order());
        await Should.ThrowAsync<UnreadableApprovalException>(LoadAsync(damaged.Id));
        ShouldBeSame(await LoadAsync(sound.Id), sound);
    }

    [Fact]
    public async Task Event_that_only_a_newer_version_knows_does_not_delay_the_deliveries_of_others()
    {
        var (planned, unplanned, sound) = (await CreatedAsync(), await CreatedAsync(), await CreatedAsync());
        await Database.QueryAsync($"UPDATE approval_intents SET event = 'later' WHERE approval_id = {Database.Literal(unplanned.Id)}");
        (await PlanAsync("left", places: 0)).Planned.ShouldBe(2);
        await Database.QueryAsync($"UPDATE approval_notifications SET event = 'later' WHERE approval_id = {Database.Literal(planned.Id)}");
        (await LeaseAsync("left")).Select(delivery => delivery.ApprovalId).Distinct().ShouldBe([sound.Id]);
    }

    [Fact]
    public async Task Lease_leaves_out_busy_destinations_and_full_channels()
    {
        await CreatedAsync();
        await PlanAsync("left", places: 0);
        (await LeaseAsync("left", places: 0)).ShouldBeEmpty();
        (await LeaseAsync("left", busy: "user:ann")).Select(delivery => delivery.Destination).ShouldBe(["user:bob"]);
        (await LeaseAsync("left")).Select(delivery => delivery.Destination).ShouldBe(["user:ann"]);
    }

    [Fact]
    public async Task Lease_takes_the_highest_priority_first()
    {
        foreach (var priority in new[] { Priority.Low, Priority.Critical, Priority.Normal })
            await CreatedAsync(CommandSteps.Create(Guid.CreateVersion7(), await NowAsync(), Some.Create(Some.Request() with { Priority = priority })));
        await PlanAsync("left", places: 0);
        (await LeaseAsync("left", places: 2)).ShouldAllBe(delivery => delivery.Priority == Priority.Critical);
        (await LeaseAsync("left", places: 2)).ShouldAllBe(delivery => delivery.Priority == Priority.Normal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Digest_joins_a_decision_only_if_the_decision_was_held_for_it(bool isHeld)
    {
        var (first, decided) = (await CreatedAsync(), await CreatedAsync());
        (await AppendAsync(CommandSteps.Next(decided, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        await PlanAsync("left", places: 0);
        if (isHeld)
        {
            // To a failing destination the decision is leased alone.
            var decision = (await LeaseAsync("left", decisionsOnly: "user:ann")).Single(delivery => delivery.Destination == "user:ann");
            await Queue.WriteOutcomesAsync("left", [new DeliveryOutcome { Delivery = decision, Status = DeliveryStatus.Pending, Held = true }], default);
        }

        var invitation = (await Queue.LeaseAsync(WorkQuery.Of([first.Id], 10), Terms("left", null, 10), default)).Single(delivery => delivery.Destination == "user:ann");
        var joined = await Queue.LeaseDigestAsync(invitation, Terms("left", null, 10), 10, default);
        joined.Select(delivery => delivery.Event).ShouldBe(isHeld ? [NotificationKind.Requested, NotificationKind.Decided] : [NotificationKind.Requested]);
    }

    [Fact]
    public async Task Fallback_delivery_is_written_once_after_all_deliveries_to_a_recipient_failed()
    {
        await CreatedAsync();
        var claimed = (await PlanAsync("left")).Leased;
        foreach (var delivery in claimed.Where(delivery => delivery.Recipient == "user:ann"))
        {
            var instead = new NewDelivery
            {
                Id = Guid.CreateVersion7(),
                Event = delivery.Event,
                Recipient = delivery.Recipient,
                Channel = "in-app",
                Destination = delivery.Recipient,
                Template = "approval-requested",
                Status = DeliveryStatus.Sent,
            };
            var gone = new DeliveryOutcome { Delivery = delivery, Status = DeliveryStatus.Failed, Error = "gone", Disables = true, IfAllFailed = [instead] };
            await Queue.WriteOutcomesAsync("left", [gone], default);
            (await LogAsync(delivery)).Count(record => record.Channel == "in-app").ShouldBe(1);
        }
    }

    [Fact]
    public async Task Fallback_delivery_does_not_ask_for_a_vote_after_the_decision()
    {
        var created = await CreatedAsync();
        var leased = (await PlanAsync("left")).Leased[0];
        (await AppendAsync(CommandSteps.Next(created, await NowAsync(), Some.Cancel()))).ShouldBeTrue();
        NewDelivery Instead(bool asks) => new()
        {
            Id = Guid.CreateVersion7(),
            Event = leased.Event,
            Recipient = leased.Recipient,
            Channel = "in-app",
            Destination = leased.Recipient,
            Template = "approval-requested",
            Status = DeliveryStatus.Sent,
            IsVoteRequest = asks,
        };
        var gone = new DeliveryOutcome { Delivery = leased, Status = DeliveryStatus.Failed, Error = "gone", IfAllFailed = [Instead(asks: true), Instead(asks: false)] };
        await Queue.WriteOutcomesAsync("left", [gone], default);
        (await LogAsync(leased)).Where(record => record.Channel == "in-app").ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Erasure_removes_the_error_texts_of_deliveries_and_keeps_their_history()
    {
        await CreatedAsync();
        var claimed = (await PlanAsync("left")).Leased;
        var attempt = new DeliveryAttempt(claimed[0].DatabaseTime, DeliveryStatus.Failed) { Code = 550, Error = "no such zebra", DurationMs = 12 };
        await Queue.WriteOutcomesAsync("left", [new DeliveryOutcome { Delivery = claimed[0], Status = DeliveryStatus.Failed, Attempt = attempt, Error = "no such zebra" }], default);
        var before = (await LogAsync(claimed[0])).Single(record => record.Id == claimed[0].Id);
        before.LastError.ShouldNotBeNull();
        for (var i = 0; i < 2; i++)
            await Services.GetRequiredService<IDeliveryLog>().EraseTextsAsync(claimed[0].ApprovalId, default);
        var after = (await LogAsync(claimed[0])).Single(record => record.Id == claimed[0].Id);
        after.ShouldBe(before with { LastError = null, History = after.History });
        after.History.ShouldBe([.. before.History.Select(one => one with { Error = null })]);
        before.History.ShouldHaveSingleItem().Error.ShouldBe(attempt.Error);
        (await Database.AllValuesAsync()).ShouldNotContain("zebra");
    }

    private static DeliveryOutcome Sent(LeasedDelivery delivery) => new()
    {
        Delivery = delivery,
        Status = DeliveryStatus.Sent,
        Attempt = new DeliveryAttempt(delivery.DatabaseTime, DeliveryStatus.Sent) { Code = 250, DurationMs = 12 },
        Reference = "reference",
    };

    private static DeliveryOutcome Failed(LeasedDelivery delivery) => new()
    {
        Delivery = delivery,
        Status = DeliveryStatus.Pending,
        Attempt = new DeliveryAttempt(delivery.DatabaseTime, DeliveryStatus.Failed) { Code = 500, Error = "no", DurationMs = 12 },
        Error = "no",
        After = TimeSpan.FromHours(1),
    };

    private static NewDelivery MailTo(string recipient, NotificationKind kind) => new()
    {
        Id = Guid.CreateVersion7(),
        Event = kind,
        Recipient = recipient,
        Channel = "email",
        Destination = recipient,
        Template = "approval-requested",
    };

    private static NewDelivery UpdateForAnn() => MailTo("user:ann", NotificationKind.Requested) with { UpdateOnly = true };

    /// <summary>A delivery that "right" has taken over from "left". The other delivery of its approval was sent.</summary>
    private async Task<LeasedDelivery> SuspectAsync()
    {
        await CreatedAsync();
        var both = (await PlanAsync("left", Instant)).Leased;
        await Queue.WriteOutcomesAsync("left", [Sent(both[1])], default);
        return await TakeOverAsync("right", both[0]);
    }

    /// <summary>Leases the delivery as soon as it is due.</summary>
    private async Task<LeasedDelivery> TakeOverAsync(string owner, LeasedDelivery delivery, TimeSpan? lease = null)
    {
        IReadOnlyList<LeasedDelivery> leased = [];
        await Eventually.Async(async () =>
            (leased = await Queue.LeaseAsync(WorkQuery.Of([delivery.ApprovalId], 100), Terms(owner, lease, 10), default)).Any(taken => taken.Id == delivery.Id));
        return leased.Single(taken => taken.Id == delivery.Id);
    }

    private async Task<LeasedDelivery> MarkAsync(string owner, LeasedDelivery delivery, int? presumedCrashes, TimeSpan? lease = null) =>
        (await Queue.MarkAloneAsync([delivery.Id], presumedCrashes, Terms(owner, lease, 1), default)).ShouldHaveSingleItem();

    /// <summary>An approval whose requests were sent.</summary>
    private async Task<Approval> AskedAsync()
    {
        var created = await CreatedAsync();
        await Queue.WriteOutcomesAsync("left", [.. (await PlanAsync("left")).Leased.Select(Sent)], default);
        return created;
    }

    /// <summary>Adds a comment, and plans this delivery for it.</summary>
    /// <param name="replaced">Earlier updates that it replaces.</param>
    private async Task<Approval> CommentAsync(Approval approval, NewDelivery delivery, params Guid[] replaced)
    {
        var entry = CommandSteps.Next(approval, await NowAsync(), Some.Comment(Some.Ann, "Why?"));
        (await AppendAsync(entry)).ShouldBeTrue();
        var message = (await Outbox.ReadAsync(WorkQuery.Of([approval.Id], 1), people => people, default)).ShouldHaveSingleItem();
        (await Outbox.WriteAsync([new DeliveryPlan(message, [delivery], [], []) { Replaced = replaced }], default)).ShouldBe([approval.Id]);
        return entry.After;
    }

    /// <summary>Plans one e-mail for every recipient in the outbox, and then leases the planned deliveries.</summary>
    private async Task<(int Planned, IReadOnlyList<LeasedDelivery> Leased)> PlanAsync(string owner, TimeSpan? lease = null, int places = 10, bool corrects = false)
    {
        var plans = await PlansAsync();
        IEnumerable<Guid> written = plans.Count == 0 ? [] : await Outbox.WriteAsync(plans, default);
        var leased = await Queue.LeaseAsync(WorkQuery.Of([.. written], 100), Terms(owner, lease, places, corrects: corrects), default);
        return (plans.Count, leased);
    }

    private async Task<IReadOnlyList<DeliveryPlan>> PlansAsync() =>
        [.. (await Outbox.ReadAsync(WorkQuery.Of(Everywhere, 100), people => people, default)).Select(message => new DeliveryPlan(message, [.. message.Recipients.Select(recipient =>
            MailTo(recipient, message.Event))], [], []))];

    private Task<IReadOnlyList<LeasedDelivery>> LeaseAsync(string owner, int places = 10, string? busy = null, bool corrects = false, string? decisionsOnly = null) =>
        Queue.LeaseAsync(WorkQuery.Of(Everywhere, 100), Terms(owner, null, places, busy, corrects) with { DecisionsOnly = KeysOf(decisionsOnly) }, default);

    private static LeaseTerms Terms(string owner, TimeSpan? lease, int places, string? busy = null, bool corrects = false) =>
        new(owner, lease ?? TimeSpan.FromMinutes(1), [new ChannelCapacity("email", places, IDeliveryQueue.UpdatePriority, corrects)], 10) { Busy = KeysOf(busy) };

    private static DestinationKey[] KeysOf(string? destination) => destination is null ? [] : [new DestinationKey("email", destination)];

    private async Task<DeliveryStatus> StatusAsync(LeasedDelivery delivery) => (await LogAsync(delivery)).Single(record => record.Id == delivery.Id).Status;

    private Task<IReadOnlyList<DeliveryRecord>> LogAsync(LeasedDelivery delivery) =>
        Services.GetRequiredService<IDeliveryLog>().OfApprovalAsync(delivery.ApprovalId, default);
}
