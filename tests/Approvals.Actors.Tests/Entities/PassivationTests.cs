using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Actors.Tests.Entities;

[Collection(InVirtualTime.Name)]
public sealed class PassivationTests
{
    private readonly FakeTimeProvider time = new(new DateTimeOffset(2026, 1, 1, 12, 0, 0, TimeSpan.Zero));
    private readonly FakeJournal journal;

    public PassivationTests() => journal = new FakeJournal(time);

    [Fact]
    public async Task Idle_entity_is_passivated_and_recovers_its_state()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        await TestDispatcher.DrainAsync();
        // One long step is enough, because an entity that is passivated in it is missing right after it, which is too early.
        time.Advance(TimeSpan.FromSeconds(118));
        await time.PassUntil(TimeSpan.FromSeconds(1), () => node.Active.Count == 0, "it is idle");
        (time.GetUtcNow() - journal.Stored(id)!.CreatedAt).TotalSeconds.ShouldBeInRange(120, 123);
        (await node.Ask(id, Some.Approve(Some.Ann))).Approval!.Votes.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Entity_leaves_with_the_decision_before_any_time_has_passed()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created(Some.Create(Some.Request(min: 1)));
        node.Active.Count.ShouldBe(1);
        await node.Ask(id, Some.Approve(Some.Ann));
        await TestDispatcher.ExpectAsync(() => node.Active.Count == 0, because: "it stays after the decision");
    }

    [Fact]
    public async Task Votes_that_race_with_the_decision_are_all_answered()
    {
        await using var node = new Node(journal, time);
        for (var approval = 0; approval < 200; approval++)
        {
            var id = await node.Created(Some.Create(Some.Request(min: 1)));
            var answers = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => Task.Run(async () =>
                (await node.Ask(id, Some.Approve(Some.Ann)), await node.Ask(id, Some.Approve(Some.Ann))))));
            answers.Count(answer => answer.Item1.Changed).ShouldBe(1);
            answers.ShouldAllBe(answer => answer.Item2.Approval is Approval.Decided && !answer.Item2.Changed);
        }
    }

    [Fact]
    public async Task Entity_of_a_decided_approval_is_passivated_sooner()
    {
        await using var node = new Node(journal, time);
        await using var deciding = new Node(journal, time);
        var id = await deciding.Created(Some.Create(Some.Request(min: 1)));
        await deciding.Ask(id, Some.Approve(Some.Ann));
        await node.Ask(id, Some.Approve(Some.Ann));
        node.Active.Count.ShouldBe(1);
        await time.PassUntil(TimeSpan.FromSeconds(1), () => node.Active.Count == 0, "it is idle");
        (time.GetUtcNow() - journal.Stored(id)!.CreatedAt).TotalSeconds.ShouldBeInRange(1, 4);
    }

    [Fact]
    public async Task Least_recently_used_entities_are_passivated_first_above_the_limit()
    {
        await using var node = new Node(journal, time, new() { MaxActive = 10 });
        var ids = new List<Guid>();
        for (var i = 0; i < 12; i++)
        {
            ids.Add(await node.Created());
            time.Advance(TimeSpan.FromMilliseconds(10));
        }

        await node.Ask(ids[0], Some.Approve(Some.Ann));
        await time.PassUntil(TimeSpan.FromMilliseconds(100), () => node.Active.Count == 9, "three above nine tenths of the cap go");
        var loads = journal.Loads.Count;
        await node.Ask(ids[0], Some.Approve(Some.Ann));
        journal.Loads.Count.ShouldBe(loads, "the one used last is still active");
    }

    [Fact]
    public async Task Busy_entity_is_not_passivated()
    {
        await using var node = new Node(journal, time);
        var id = await node.Created();
        journal.Hold();
        var vote = node.Ask(id, Some.Approve(Some.Ann));
        await TestDispatcher.ExpectAsync(() => journal.Waiting == 1, because: "the append is not under way");
        var later = time.GetUtcNow().AddMinutes(5);
        await time.PassUntil(TimeSpan.FromSeconds(10), () => time.GetUtcNow() >= later, "it would be idle");
        node.Active.Count.ShouldBe(1);
        journal.Release();
        (await vote).Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Command_that_races_with_passivation_is_not_lost()
    {
        await using var node = new Node(journal, time, new() { IdleAfter = TimeSpan.FromMilliseconds(-1), TerminalIdleAfter = TimeSpan.FromMilliseconds(-1) });
        using var stop = new CancellationTokenSource();
        // Each sweep waits for the one before, because commands would have to wait behind a long queue of sweeps.
        var sweeping = Task.Run(async () =>
        {
            while (!stop.IsCancellationRequested)
                await node.SweepAsync();
        });
        for (var approval = 0; approval < 10; approval++)
        {
            var id = await node.Created(Some.Create(Some.Request(min: 2)));
            for (var i = 0; i < Limits.Retractions; i++)
            {
                (await node.Ask(id, Some.Approve(Some.Ann))).Changed.ShouldBeTrue();
                (await node.Ask(id, Some.Retract(Some.Ann))).Changed.ShouldBeTrue();
            }

            journal.Stored(id)!.Version.ShouldBe(1 + 2 * Limits.Retractions);
        }

        await stop.CancelAsync();
        await sweeping;
    }

    [Fact]
    public async Task Entities_that_are_loaded_at_the_same_time_all_recover_their_state()
    {
        await using var node = new Node(journal, time);
        await using var other = new Node(journal, time);
        var ids = new List<Guid>();
        for (var i = 0; i < 200; i++)
            ids.Add(await other.Created());
        await Task.WhenAll(ids.Select(id => Task.Run(() => node.Ask(id, Some.Approve(Some.Ann)))));
        journal.Loads.Sum().ShouldBeGreaterThanOrEqualTo(200);
        ids.ShouldAllBe(id => journal.Stored(id) is Approval.Pending && journal.Stored(id)!.Votes.Count == 1);
    }
}
