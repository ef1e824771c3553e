using Akka.Actor;
using Akka.TestKit;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Journal;
using Approvals.Domain;
using Approvals.Domain.Requests;
using Approvals.Testing;
using Microsoft.Extensions.Logging;
using Decider = Approvals.Domain.Decider;

namespace Approvals.Actors.Tests.Entities;

public sealed class ApprovalEntityTests() : EntityTestKit(new ActorOptions { MaxRejections = 5 })
{
    [Fact]
    public async Task Rejected_write_and_the_commands_behind_it_are_decided_again_and_answered_once()
    {
        var id = await CreateAsync(Some.Create(Some.Request(min: 2)));
        Journal.BeforeNextAppend = () => CommitElsewhere(id, Some.Comment(Some.Requester, "from another node"));
        Journal.Hold();
        var (first, second) = (CreateTestProbe(), CreateTestProbe());
        Ask(id, Some.Approve(Some.Ann), first);
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write is not under way");
        Ask(id, Some.Approve(Some.Bob), second);
        Journal.Release();
        first.ExpectMsg<CommandReply>().Changed.ShouldBeTrue();
        second.ExpectMsg<CommandReply>().Changed.ShouldBeTrue();
        await first.ShouldHaveNoMessageAsync();
        await second.ShouldHaveNoMessageAsync();
        Journal.Stored(id).ShouldBeOfType<Approval.Decided>().Comments.Count.ShouldBe(1);
    }

    [Fact]
    public async Task Restarts_are_counted_by_cause()
    {
        var id = await CreateAsync(Some.Create(Some.Request(min: 2)));
        Restarts().ShouldBe((0, 0));

        Journal.BeforeNextAppend = () => CommitElsewhere(id, Some.Comment(Some.Requester, "from another node"));
        await AskAsync(id, Some.Approve(Some.Ann));
        Restarts().ShouldBe((1, 0));

        // A command that is null makes the decision throw, as a bug would.
        (await AskAsync(id, null!)).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.Fault);
        await TestDispatcher.DrainAsync();
        Restarts().ShouldBe((1, 1));

        (long, long) Restarts() => (Measure("approvals.actors.restarts", "conflict"), Measure("approvals.actors.restarts", "error"));
    }

    [Fact]
    public async Task Commands_count_as_queued_only_while_they_wait_behind_a_write()
    {
        var id = await CreateAsync();
        var sender = CreateTestProbe();
        Journal.Hold();
        Ask(id, Some.Comment(Some.Ann, "being written"), sender);
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write has not started");
        Measure("approvals.commands.queued").ShouldBe(0);

        Ask(id, Some.Comment(Some.Ann, "second"), sender);
        Ask(id, Some.Comment(Some.Ann, "third"), sender);
        await TestDispatcher.DrainAsync();
        Measure("approvals.commands.queued").ShouldBe(2);

        Journal.Release();
        sender.ReceiveN(3);
        Measure("approvals.commands.queued").ShouldBe(0);
    }

    [Fact]
    public async Task Dead_letters_are_counted_once_and_commands_separately()
    {
        await CreateAsync();
        Measure("approvals.actors.dead_letters", "command").ShouldBe(0);

        Journal.Down = true;
        await AskAsync(Guid.CreateVersion7(), Some.Approve(Some.Ann));
        await TestDispatcher.DrainAsync();
        Measure("approvals.actors.dead_letters", "command").ShouldBe(1);

        var others = Measure("approvals.actors.dead_letters", "other");
        Sys.ActorSelection("/user/nobody").Tell("hello");
        await TestDispatcher.DrainAsync();
        Measure("approvals.actors.dead_letters", "other").ShouldBe(others + 1);
    }

    [Fact]
    public async Task Single_rejected_write_is_logged_only_at_debug_level()
    {
        var id = await CreateAsync();
        Journal.BeforeNextAppend = () => CommitElsewhere(id, Some.Comment(Some.Requester, "from another node"));
        await AskAsync(id, Some.Approve(Some.Ann));
        Log.Lines.ShouldHaveSingleItem().Level.ShouldBe(LogLevel.Debug);
    }

    [Fact]
    public async Task Command_whose_write_is_rejected_too_often_in_a_row_is_answered_as_not_done()
    {
        var id = await CreateAsync();
        var before = Journal.Appended.Count;
        Journal.BeforeEachAppend = () => CommitElsewhere(id, new ApprovalCommand.Remind(Some.Requester));
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        (Journal.Appended.Count - before).ShouldBe(5);
        Journal.BeforeEachAppend = null;
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
    }

    [Theory]
    [InlineData(TimeoutAction.Reject)]
    [InlineData(TimeoutAction.Escalate)]
    public async Task Approval_whose_timeout_is_shorter_than_each_commit_is_created_and_times_out(TimeoutAction action)
    {
        Journal.BeforeEachAppend = () => Time.Advance(TimeSpan.FromMilliseconds(10));
        var id = await CreateAsync(Some.Create(Some.Request(timeoutMs: 5, action: action) with { Escalation = [new EscalationLevel(null, [Some.Bob.Self])] }));
        await Time.PassUntil(TimeSpan.FromMilliseconds(10), () => Journal.Stored(id) is Approval.Decided, "it has not timed out");
    }

    [Fact]
    public async Task Failed_write_has_an_unknown_outcome_and_the_commands_behind_it_are_not_done()
    {
        var id = await CreateAsync();
        Journal.Hold();
        var (first, second) = (CreateTestProbe(), CreateTestProbe());
        Ask(id, Some.Approve(Some.Ann), first);
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write is not under way");
        Ask(id, Some.Approve(Some.Bob), second);
        await TestDispatcher.DrainAsync();
        Journal.LoseNextAnswer = true;
        Journal.Release();
        first.ExpectMsg<CommandFailed>().Failure.ShouldBe(CommandFailure.OutcomeUnknown);
        second.ExpectMsg<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        (await AskSuccessorAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeFalse("it had been committed");
    }

    [Fact]
    public async Task Unreadable_state_does_not_fail_the_other_reads_of_the_same_query()
    {
        var (damaged, sound) = (CommandSteps.Create(Guid.CreateVersion7(), Journal.Now).After, CommandSteps.Create(Guid.CreateVersion7(), Journal.Now).After);
        Journal.Store(damaged);
        Journal.Store(sound);
        Journal.Unreadable = damaged.Id;
        var held = new TaskCompletionSource();
        Journal.LoadsHeld = held.Task;
        var reads = new[] { sound, damaged, sound }.Select(approval => Services.Reads.ReadAsync(approval.Id)).ToList();
        held.SetResult();
        (await reads[0]).ShouldBe(sound);
        await Should.ThrowAsync<UnreadableApprovalException>(reads[1]);
        (await reads[2]).ShouldBe(sound);
        Journal.Loads.ShouldContain(count => count > 1, "it was read with others");
    }

    [Fact]
    public async Task Command_for_an_entity_that_cannot_be_recovered_fails_at_once()
    {
        Journal.Down = true;
        (await AskAsync(Guid.CreateVersion7(), Some.Approve(Some.Ann))).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotTaken);
        Journal.Down = false;
        (await AskAsync(Guid.CreateVersion7(), Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Refusal!.Code.ShouldBe(RefusalCode.NotFound);
    }

    [Fact]
    public async Task First_recovery_of_a_generated_id_reads_nothing_and_takes_the_id_out_of_the_list()
    {
        await CreateAsync();
        var id = Guid.CreateVersion7();
        GeneratedIds.Add(id);
        var before = Journal.Loads.Count;
        (await AskAsync(id, Some.Create())).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        Journal.Loads.Count.ShouldBe(before);
        GeneratedIds.Take(id).ShouldBeFalse();
    }

    [Fact]
    public async Task Vote_on_a_generated_id_that_already_exists_succeeds_after_the_version_check_fails()
    {
        var id = await CreateAsync();
        await PassIdleTimeAsync();
        GeneratedIds.Add(id);
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
    }

    [Fact]
    public async Task Repeated_vote_is_checked_in_the_database_unless_a_newer_statement_has_confirmed_the_state()
    {
        var id = await CreateAsync();
        await AskAsync(id, Some.Approve(Some.Ann));
        var before = Journal.Appended.Count;
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeFalse();
        Journal.Appended.Skip(before).ShouldHaveSingleItem().IsCheck.ShouldBeTrue();
        await PassIdleTimeAsync();
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeFalse();
        Journal.Appended.Count.ShouldBe(before + 1, "the recovery began after the command had arrived");
    }

    [Fact]
    public async Task Recovered_state_that_a_standby_may_lack_is_checked_for_an_answer_but_not_for_a_write()
    {
        Journal.HasStandby = true;
        var id = await CreateAsync();
        await AskAsync(id, Some.Approve(Some.Ann));
        await PassIdleTimeAsync();
        var before = Journal.Appended.Count;
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>().Changed.ShouldBeFalse();
        Journal.Appended.Skip(before).ShouldHaveSingleItem().IsCheck.ShouldBeTrue();
        await PassIdleTimeAsync();
        (await AskAsync(id, Some.Comment(Some.Requester, "hello"))).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        Journal.Appended.Skip(before + 1).ShouldHaveSingleItem().IsCheck.ShouldBeFalse();
    }

    [Fact]
    public async Task Failed_check_does_not_restart_the_entity()
    {
        var id = await CreateAsync();
        await AskAsync(id, Some.Approve(Some.Ann));
        Journal.LoseNextAnswer = true;
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        var loads = Journal.Loads.Count;
        (await AskAsync(id, Some.Approve(Some.Ann))).ShouldBeOfType<CommandReply>();
        Journal.Loads.Count.ShouldBe(loads);
    }

    [Fact]
    public async Task Timer_that_fires_during_a_check_runs_also_when_the_check_fails()
    {
        var id = await CreateAsync(Some.Create(Some.Request(timeoutMs: 60_000)));
        await AskAsync(id, Some.Approve(Some.Ann));
        Journal.Hold();
        var voter = CreateTestProbe();
        Ask(id, Some.Approve(Some.Ann), voter);
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the check is not under way");
        Time.Advance(TimeSpan.FromSeconds(61));
        await TestDispatcher.DrainAsync();
        Journal.BeforeNextAppend = () => throw new JournalUnavailableException("down");
        Journal.Release();
        voter.ExpectMsg<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        await Time.PassUntil(TimeSpan.FromMilliseconds(10), () => Journal.Stored(id) is Approval.Decided, "it has not timed out");
    }

    [Fact]
    public async Task Stop_waits_for_the_write_that_is_under_way()
    {
        var (_, voter, entity) = await StopDuringWriteAsync();
        await this.ShouldHaveNoMessageAsync();
        Journal.Release();
        voter.ExpectMsg<CommandReply>().Changed.ShouldBeTrue();
        ExpectTerminated(entity);
    }

    [Fact]
    public async Task Command_that_a_region_dropped_is_answered_as_not_taken()
    {
        var execute = new ExecuteCommand(Guid.CreateVersion7(), Some.Approve(Some.Ann), Guid.NewGuid(), DateTimeOffset.MaxValue);
        var voter = CreateTestProbe();
        Sys.DeadLetters.Tell(new Akka.Event.Dropped(execute, "the shard moves", voter, ActorRefs.Nobody));
        (await voter.ExpectMsgAsync<CommandFailed>()).Failure.ShouldBe(CommandFailure.NotTaken);
        await voter.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Stop_waits_also_for_a_rejected_write_to_be_decided_again()
    {
        var (id, voter, entity) = await StopDuringWriteAsync();
        await TestDispatcher.ExpectAsync(() => Active.Count == 0, because: "it still takes commands directly");
        CommitElsewhere(id, Some.Comment(Some.Requester, "from another node"));
        Journal.Release();
        voter.ExpectMsg<CommandReply>().Changed.ShouldBeTrue();
        ExpectTerminated(entity);
    }

    [Fact]
    public async Task Stale_entity_among_300_is_rejected_alone_and_every_vote_succeeds()
    {
        var ids = new List<Guid>();
        for (var i = 0; i < 300; i++)
            ids.Add(await CreateAsync());
        CommitElsewhere(ids[150], Some.Comment(Some.Requester, "from another node"));
        var replies = await Task.WhenAll(ids.Select(id => AskAsync(id, Some.Approve(Some.Ann))));
        replies.ShouldAllBe(reply => ((CommandReply)reply).Changed);
        (Journal.Appended.Count - Journal.Accepted).ShouldBe(1);
    }

    private async Task<(Guid Id, TestProbe Voter, IActorRef Entity)> StopDuringWriteAsync()
    {
        var id = await CreateAsync();
        Journal.Hold();
        var voter = CreateTestProbe();
        Ask(id, Some.Approve(Some.Ann), voter);
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write is not under way");
        var entity = await Sys.ActorSelection(Entities.Path / id.ToString("D")).ResolveOne(Patience.Deadline);
        Watch(entity);
        entity.Tell(StopEntity.Instance);
        return (id, voter, entity);
    }

    /// <summary>Waits until all entities are passivated.</summary>
    private Task PassIdleTimeAsync() => Time.PassUntil(TimeSpan.FromSeconds(10), () => Active.Count == 0, "they are idle");

    private void CommitElsewhere(Guid id, ApprovalCommand command)
    {
        var result = Decider.Decide(id, Journal.Stored(id), command, Journal.Now);
        Journal.Store(result.After!.Version > Journal.Stored(id)!.Version ? result.After : Journal.Stored(id)! with { Version = Journal.Stored(id)!.Version + 1 });
    }
}
