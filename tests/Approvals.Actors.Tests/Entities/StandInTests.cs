using Akka.Actor;
using Approvals.Actors.Entities;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Entities;

/// <summary>
/// Stand-ins: entities on the local node that take a command while the host of its shard cannot be reached. The entities of the base class play
/// those of the shards.
/// </summary>
public sealed class StandInTests : EntityTestKit
{
    private readonly IActorRef standIns;

    public StandInTests()
        : base(new ActorOptions { MaxStandIns = 2 }) => standIns = LocalEntities.StartStandIns(Sys, Services);

    [Fact]
    public async Task Stand_in_answers_like_the_entity_of_the_shard_which_then_decides_again()
    {
        var id = await CreateAsync();
        (await StandInAsync(id, Some.Approve(Some.Ann))).Changed.ShouldBeTrue();
        (await AskAsync(id, Some.Approve(Some.Bob))).ShouldBeOfType<CommandReply>().Approval.ShouldBeOfType<Approval.Decided>().Votes.Count.ShouldBe(2);
    }

    [Fact]
    public async Task Stand_in_ends_after_two_seconds_without_a_command()
    {
        var id = await CreateAsync();
        await StandInAsync(id, Some.Approve(Some.Ann));
        await TestDispatcher.DrainAsync();
        Time.Advance(TimeSpan.FromSeconds(1.5));
        await StandInAsync(id, Some.Comment(Some.Ann, "still here"));
        var ended = await WatchStandInAsync(id);
        var since = Time.GetUtcNow();
        await Time.PassUntil(TimeSpan.FromMilliseconds(100), () => ended.IsCompleted, "it has left");
        (Time.GetUtcNow() - since).TotalSeconds.ShouldBeInRange(2, 2.7);
        (await StandInAsync(id, Some.Approve(Some.Bob))).Approval.ShouldBeOfType<Approval.Decided>();
    }

    [Fact]
    public async Task Stand_in_answers_and_then_ends_after_a_rejected_write()
    {
        var id = await CreateAsync();
        await StandInAsync(id, Some.Comment(Some.Ann, "so that it is there"));
        var ended = await WatchStandInAsync(id);
        await AskAsync(id, Some.Approve(Some.Ann));
        // No vote, because every entity leaves with a decision.
        (await StandInAsync(id, Some.Comment(Some.Bob, "behind the vote"))).Approval.ShouldBeOfType<Approval.Pending>().Votes.Count.ShouldBe(1);
        await TestDispatcher.ExpectAsync(() => ended.IsCompleted, because: "it has not left");
    }

    [Fact]
    public async Task Commands_that_arrive_while_a_stand_in_ends_are_answered_by_the_next_one()
    {
        var id = await CreateAsync();
        await StandInAsync(id, Some.Comment(Some.Ann, "so that it is there"));
        await AskAsync(id, Some.Comment(Some.Ann, "so that it is behind"));
        var replies = await Task.WhenAll(Enumerable.Range(0, 20).Select(i => StandInAsync(id, Some.Comment(Some.Bob, $"{i}"))));
        replies.ShouldAllBe(reply => reply.Changed);
        Journal.Stored(id)!.Comments.Count.ShouldBe(22);
    }

    [Fact]
    public async Task Command_that_reaches_the_shard_and_a_stand_in_at_once_has_one_effect()
    {
        var id = await CreateAsync();
        for (var i = 0; i < 100; i++)
        {
            var execute = new ExecuteCommand(id, Some.Comment(Some.Ann, $"{i}"), Guid.NewGuid(), Journal.Now.AddSeconds(5));
            var replies = await Task.WhenAll(AskAsync(execute), AskAsync(standIns, execute));
            replies.Select(reply => reply.ShouldBeOfType<CommandReply>().Changed).ShouldBe([true, false], ignoreOrder: true);
        }

        Journal.Stored(id)!.Comments.Select(comment => comment.Text).ShouldBe(Enumerable.Range(0, 100).Select(i => $"{i}"));
    }

    [Fact]
    public async Task Stand_ins_are_limited_in_number()
    {
        Guid[] ids = [await CreateAsync(), await CreateAsync(), await CreateAsync()];
        await StandInAsync(ids[0], Some.Approve(Some.Ann));
        await StandInAsync(ids[1], Some.Approve(Some.Ann));
        (await AskAsync(standIns, Execute(ids[2], Some.Approve(Some.Ann)))).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotTaken);
        Journal.Stored(ids[2])!.Votes.ShouldBeEmpty();
        (await StandInAsync(ids[1], Some.Comment(Some.Ann, "Still here"))).Changed.ShouldBeTrue("it is there already");
        var ended = await WatchStandInAsync(ids[0]);
        await Time.PassUntil(TimeSpan.FromMilliseconds(100), () => ended.IsCompleted, "it has left");
        (await StandInAsync(ids[2], Some.Approve(Some.Ann))).Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Stand_in_applies_a_deadline_that_falls_due_before_the_next_scan()
    {
        var id = Guid.CreateVersion7();
        (await StandInAsync(id, Some.Create(Some.Request(timeoutMs: 1_000)))).Changed.ShouldBeTrue();
        var due = Journal.Now.AddSeconds(1);

        await Time.PassUntil(TimeSpan.FromMilliseconds(100), () => Journal.Stored(id) is Approval.Decided, "the deadline was applied");

        Journal.Stored(id).ShouldBeOfType<Approval.Decided>().Decision.At.ShouldBeInRange(due, due.AddMilliseconds(500));
    }

    [Fact]
    public async Task Stand_in_ends_when_it_is_notified_of_a_newer_version()
    {
        var id = await CreateAsync();
        await StandInAsync(id, Some.Approve(Some.Ann));
        var ended = await WatchStandInAsync(id);
        standIns.Tell(new ApprovalChanged(id, 7, IsPending: true), TestActor);
        await TestDispatcher.ExpectAsync(() => ended.IsCompleted, because: "it has not left");
    }

    private async Task<CommandReply> StandInAsync(Guid id, ApprovalCommand command) => (await AskAsync(standIns, Execute(id, command))).ShouldBeOfType<CommandReply>();

    /// <summary>Returns a task that completes when the present stand-in has ended.</summary>
    private async Task<Task> WatchStandInAsync(Guid id) =>
        (await Sys.ActorSelection(standIns.Path / id.ToString("D")).ResolveOne(Patience.Deadline)).WatchAsync();
}
