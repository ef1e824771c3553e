using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;
using Node = Approvals.Actors.Tests.Support.Node;

namespace Approvals.Actors.Tests.Timers;

[Collection(InVirtualTime.Name)]
public sealed class DeadlineTests
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly FakeJournal journal;

    public DeadlineTests() => journal = new FakeJournal(time);

    private bool IsDecided(Guid id) => journal.Stored(id) is Approval.Decided;

    [Fact]
    public async Task Deadline_of_an_active_approval_fires_by_its_own_timer()
    {
        await using var node = new Node(journal, time);
        await node.StartTimers(scan: false);
        var id = await node.Created(Some.Create(Some.Request(timeoutMs: 5_000, action: TimeoutAction.Approve)));
        await time.Pass(TimeSpan.FromMilliseconds(4_999));
        IsDecided(id).ShouldBeFalse("the deadline is one millisecond away");
        await time.Pass(TimeSpan.FromMilliseconds(10));
        IsDecided(id).ShouldBeTrue("the deadline has passed");
        var decided = (Approval.Decided)journal.Stored(id)!;
        decided.Decision.Outcome.ShouldBe(Outcome.Approved);
        (decided.Decision.At - decided.CreatedAt).TotalMilliseconds.ShouldBeInRange(5_000, 5_010);
    }

    [Fact]
    public async Task Deadline_of_a_passive_approval_is_found_by_the_scan_after_a_restart()
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        await using var node = new Node(journal, time);
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(id), "the scan finds it");
        var decided = (Approval.Decided)journal.Stored(id)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(5, 6);
    }

    [Fact]
    public async Task Deadline_that_a_slow_scan_finds_after_it_was_applied_is_not_asked_for_again()
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        var timer = new DueTimer(id, ((Approval.Pending)journal.Stored(id)!).Deadline!.Value);
        time.Advance(TimeSpan.FromSeconds(6));
        await using var node = new Node(journal, time);
        await node.Created();
        await node.StartTimers(scan: false);
        node.DueTimers.Enqueue(timer);
        await time.PassUntil(TimeSpan.FromMilliseconds(10), () => IsDecided(id), "it is in the queue");
        var asked = (journal.Loads.Count, journal.Appended.Count);
        node.DueTimers.Enqueue(timer);
        await TestDispatcher.DrainAsync();
        (journal.Loads.Count, journal.Appended.Count).ShouldBe(asked, "each command reads or checks the state, also one that changes nothing");
    }

    [Fact]
    public async Task Deadline_is_applied_again_after_a_failover_that_lost_the_commit()
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        var pending = journal.Stored(id)!;
        await using var node = new Node(journal, time);
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(id), "the scan finds it");
        journal.Store(pending);
        await time.PassUntil(TimeSpan.FromSeconds(1), () => IsDecided(id), "a scan finds it again, although no other timer runs meanwhile");
    }

    [Fact]
    public async Task Deadline_that_fails_in_a_short_interruption_does_not_wait_for_the_next_scan()
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 300)));
        await using var node = new Node(journal, time);
        await node.StartTimers();
        await time.Pass(TimeSpan.FromMilliseconds(200));
        journal.Down = true;
        await time.Pass(TimeSpan.FromMilliseconds(300));
        await Eventually.Async(() => node.DueTimers.HasFewFailed);
        journal.Down = false;

        await time.PassUntil(TimeSpan.FromMilliseconds(10), () => IsDecided(id), "the database answers again");

        var decided = (Approval.Decided)journal.Stored(id)!;
        (decided.Decision.At - decided.CreatedAt).TotalMilliseconds.ShouldBeInRange(500, 1_300);
    }

    [Theory]
    [InlineData(6)]
    [InlineData(13)]
    [InlineData(20)]
    [InlineData(27)]
    public async Task Deadline_that_passed_in_an_outage_fires_within_two_seconds_after_it(int outageSeconds)
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        await using var node = new Node(journal, time);
        journal.Down = true;
        await node.StartTimers();
        var end = time.GetUtcNow().AddSeconds(outageSeconds);
        await time.PassUntil(TimeSpan.FromMilliseconds(250), () => time.GetUtcNow() >= end, "the outage ends");
        journal.Down = false;

        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => IsDecided(id), "the deadline fires");

        (((Approval.Decided)journal.Stored(id)!).Decision.At - end).ShouldBeLessThan(TimeSpan.FromSeconds(2));
    }

    [Fact]
    public async Task Deadlines_of_a_new_shard_are_scanned_at_once()
    {
        Guid id;
        await using (var before = new Node(journal, time))
            id = await before.Created(Some.Create(Some.Request(timeoutMs: 1_000)));
        time.Advance(TimeSpan.FromSeconds(1.5));
        var shards = new ChangeableShards();
        await using var node = new Node(journal, time) { Shards = shards };
        await node.StartTimers();
        await TestDispatcher.DrainAsync();
        IsDecided(id).ShouldBeFalse("nothing is hosted here yet");
        shards.Hosted = new AllShards().Hosted;
        var hosted = time.GetUtcNow();
        await time.PassUntil(TimeSpan.FromMilliseconds(10), () => IsDecided(id), "it is taken");
        (time.GetUtcNow() - hosted).ShouldBeLessThan(TimeSpan.FromMilliseconds(150));
    }

    [Fact]
    public async Task Deadlines_that_passed_in_a_database_outage_of_three_hours_fire_after_it()
    {
        await using var node = new Node(journal, time);
        var ids = new List<Guid>();
        for (var i = 0; i < 50; i++)
            ids.Add(await node.Created(Some.Create(Some.Request(timeoutMs: 60_000 * (i + 1)))));
        journal.Down = true;
        await node.StartTimers();
        var back = time.GetUtcNow().AddHours(3);
        await time.PassUntil(TimeSpan.FromMinutes(1), () => time.GetUtcNow() > back, "the outage lasts");
        ids.ShouldAllBe(id => !IsDecided(id));
        journal.Down = false;
        await time.PassUntil(TimeSpan.FromMilliseconds(250), () => ids.TrueForAll(IsDecided), "all are taken");
    }

    [Fact]
    public async Task Deadlines_beyond_the_limit_of_one_scan_all_fire()
    {
        await using var seeding = new Node(journal, time);
        var ids = new List<Guid>();
        for (var i = 0; i < 300; i++)
            ids.Add(await seeding.Created(Some.Create(Some.Request(timeoutMs: 1_000))));
        await using var node = new Node(journal, time, new() { ScanLimit = 20, MaxConcurrentTimers = 4 });
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => ids.TrueForAll(IsDecided), "all are taken");
    }

    [Fact]
    public async Task Vote_reaches_the_journal_while_more_deadlines_are_due_than_may_run_at_once()
    {
        const int Places = 4;
        var ids = new List<Guid>();
        await using (var before = new Node(journal, time))
        {
            for (var i = 0; i < 10 * Places; i++)
                ids.Add(await before.Created(Some.Create(Some.Request(timeoutMs: 1_000))));
        }

        time.Advance(TimeSpan.FromSeconds(1.5));
        await using var node = new Node(journal, time, new() { MaxConcurrentTimers = Places });
        var open = await node.Created();
        journal.Hold();
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(10), () => journal.Waiting == Places, "as many deadlines as may run have reached the journal");
        journal.Waiting.ShouldBe(Places);
        var vote = node.Ask(open, Some.Approve(Some.Ann));
        await TestDispatcher.ExpectAsync(() => journal.Waiting == Places + 1, because: "the vote waits behind the deadlines");
        journal.Release();
        (await vote).Changed.ShouldBeTrue();
        await time.PassUntil(TimeSpan.FromMilliseconds(50), () => ids.TrueForAll(IsDecided), "all are taken");
    }

    [Fact]
    public async Task Timer_that_fires_too_early_for_the_clock_of_the_database_is_set_again()
    {
        await using var node = new Node(journal, time);
        await node.StartTimers(scan: false);
        var id = await node.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        await TestDispatcher.DrainAsync();
        // The clock of the database is set back by two seconds. The estimate of the node is ahead of it until the answer to a statement corrects it.
        journal.ClockOffset = TimeSpan.FromSeconds(-2);
        time.Advance(TimeSpan.FromMilliseconds(5_500));
        await TestDispatcher.ExpectAsync(() => journal.Appended.Count > 1 && node.DueTimers.Count == 0, because: "the early attempt was not refused");
        IsDecided(id).ShouldBeFalse();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(id), "the second attempt is in time");
    }

    [Fact]
    public async Task Create_that_reaches_the_database_late_counts_its_timeout_from_then()
    {
        await using var node = new Node(journal, time);
        await node.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        // The node decides ten seconds before the statement runs, as after a pause of the process or a network partition of that length.
        journal.ClockOffset = TimeSpan.FromSeconds(10);
        var id = await node.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        var pending = (Approval.Pending)journal.Stored(id)!;
        pending.CreatedAt.ShouldBe(time.GetUtcNow().AddSeconds(10));
        pending.Deadline.ShouldBe(pending.CreatedAt.AddSeconds(5));
    }

    [Fact]
    public async Task Create_that_reaches_the_database_after_its_escalation_was_due_counts_from_then()
    {
        await using var node = new Node(journal, time);
        await node.Created();
        var request = Some.Request(timeoutMs: 60_000) with { Escalation = [new EscalationLevel(1_000, [Some.Bob.Self])] };
        journal.ClockOffset = TimeSpan.FromSeconds(2.5);

        var id = await node.Created(Some.Create(request));

        journal.Stored(id)!.CreatedAt.ShouldBe(time.GetUtcNow() + journal.ClockOffset);
    }

    [Fact]
    public async Task Deadlines_fire_in_time_only_on_the_node_that_hosts_their_shard()
    {
        var (here, there) = await TwoPassiveApprovals();
        await using var node = new Node(journal, time) { Shards = new ChangeableShards(Shard.Of(here)) };
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(here), "its own shard's is taken");
        IsDecided(there).ShouldBeFalse("it is left to the node that hosts its shard");
    }

    [Fact]
    public async Task Overdue_deadline_of_a_shard_without_a_live_host_is_applied_by_another_node_within_ten_seconds()
    {
        var (_, there) = await TwoPassiveApprovals();
        await using var node = new Node(journal, time) { Shards = new ChangeableShards { Unhosted = [Shard.Of(there)] } };
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(500), () => IsDecided(there), "the overdue one is taken");
        var decided = (Approval.Decided)journal.Stored(there)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(5 + 5, 5 + 10);
    }

    [Fact]
    public async Task Deadline_that_its_host_misses_during_a_membership_change_is_applied_by_another_node_within_one_second()
    {
        var (_, there) = await TwoPassiveApprovals();
        await using var node = new Node(journal, time) { Shards = new ChangeableShards { MayDelayTimers = true } };
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(there), "another node takes it");
        var decided = (Approval.Decided)journal.Stored(there)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(5.4, 6);
    }

    [Fact]
    public async Task Deadline_that_a_scan_has_found_does_not_wait_for_a_slow_later_scan()
    {
        var (here, _) = await TwoPassiveApprovals();
        // The scans then begin after 2.5 and 4.5 seconds, and the first of them finds the deadline.
        await time.Pass(TimeSpan.FromMilliseconds(500));
        await using var node = new Node(journal, time);
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => node.DueTimers.Ahead > 0, "a scan finds the deadline");
        journal.ScansHang = true;

        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(here), "the deadline is applied during the scan");

        var decided = (Approval.Decided)journal.Stored(here)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(5, 6);
        journal.HangingScans.ShouldBeGreaterThan(0, "no scan was in progress");
    }

    [Fact]
    public async Task Overdue_deadline_is_applied_by_another_node_when_its_host_does_not_run_it()
    {
        var (_, there) = await TwoPassiveApprovals();
        await using var node = new Node(journal, time) { Shards = new ChangeableShards() };
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromSeconds(1), () => IsDecided(there), "another node takes it");
        var decided = (Approval.Decided)journal.Stored(there)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(60, 5 + 5 + 120 + 5);
    }

    [Fact]
    public async Task Deadlines_that_passed_in_a_database_outage_are_run_once_by_the_nodes_that_host_their_shards()
    {
        var ids = new List<Guid>();
        await using (var before = new Node(journal, time))
        {
            for (var i = 0; i < 300; i++)
                ids.Add(await before.Created(Some.Create(Some.Request(timeoutMs: 60_000))));
        }

        await using var nodes = new Nodes();
        for (var i = 0; i < 3; i++)
        {
            var node = new Node(journal, time, new() { ScanLimit = 60 }) { Shards = new ChangeableShards([.. Shard.All.Where(shard => shard % 3 == i)]) };
            nodes.Add(node);
            await node.StartTimers();
        }

        await TestDispatcher.DrainAsync();
        journal.Down = true;
        var end = time.GetUtcNow().AddMinutes(10);
        await time.PassUntil(TimeSpan.FromMinutes(1), () => time.GetUtcNow() > end, "the outage lasts");
        journal.Appended.Clear();
        journal.Loads.Clear();
        var back = time.GetUtcNow();
        journal.Down = false;
        await time.PassUntil(TimeSpan.FromMilliseconds(250), () => ids.TrueForAll(IsDecided), "all are taken");
        (time.GetUtcNow() - back).ShouldBeLessThan(TimeSpan.FromMinutes(1));
        // A second command would read or check the state, although it changes nothing.
        (journal.Loads.Sum(), journal.Appended.Count).ShouldBe((ids.Count, ids.Count));
    }

    [Fact]
    public async Task Deadline_of_a_shard_that_moved_fires_in_time_on_its_new_host()
    {
        var (_, there) = await TwoPassiveApprovals();
        var shards = new ChangeableShards();
        await using var node = new Node(journal, time) { Shards = shards };
        await node.StartTimers();
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => time.GetUtcNow() >= journal.Stored(there)!.CreatedAt.AddSeconds(2), "time passes");
        shards.Hosted = [Shard.Of(there)];
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => IsDecided(there), "it is taken in time");
        var decided = (Approval.Decided)journal.Stored(there)!;
        (decided.Decision.At - decided.CreatedAt).TotalSeconds.ShouldBeInRange(5, 6);
    }

    /// <summary>Creates two approvals in different shards, both due in five seconds.</summary>
    private async Task<(Guid Here, Guid There)> TwoPassiveApprovals()
    {
        await using var before = new Node(journal, time);
        var here = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
        while (true)
        {
            var there = await before.Created(Some.Create(Some.Request(timeoutMs: 5_000)));
            if (Shard.Of(there) != Shard.Of(here))
                return (here, there);
        }
    }

    private sealed class ChangeableShards(params short[] shards) : IShards
    {
        public event EventHandler? HostedChanged;

        public IReadOnlyList<short> Hosted
        {
            get;
            set
            {
                field = value;
                HostedChanged?.Invoke(this, EventArgs.Empty);
            }
        } = shards;

        public IReadOnlyList<short> Unhosted { get; init; } = [];

        public bool MayDelayTimers { get; init; }
    }

    private sealed class Nodes : List<Node>, IAsyncDisposable
    {
        public async ValueTask DisposeAsync()
        {
            foreach (var node in this)
                await node.DisposeAsync();
        }
    }
}
