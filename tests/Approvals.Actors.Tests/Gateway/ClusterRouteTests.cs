using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Akka.Actor;
using Akka.TestKit;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Cluster;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Testing;
using Decider = Approvals.Domain.Decider;

namespace Approvals.Actors.Tests.Gateway;

/// <summary>Which entities the gateway asks in a cluster (that of the shard, a stand-in, or both), and when it returns which answer.</summary>
public sealed class ClusterRouteTests : RouteTestKit
{
    private static readonly Refusal Refused = new(RefusalCode.AlreadyVoted, "already");

    private readonly Guid id = Guid.CreateVersion7();
    private readonly TestProbe standIns;
    private readonly ClusterRoute route;

    public ClusterRouteTests()
    {
        standIns = CreateTestProbe("stand-ins-probe");
        route = RouteTo(standIns);
    }

    private int ShardOfId => Shard.Of(id);

    private CommandReply Done => new(id, null, null, Changed: true);

    private CommandReply Unchanged => new(id, null, null, Changed: false);

    private CommandReply AfterDecision =>
        new(id, CommandSteps.Next(CommandSteps.Create(id, Journal.Now).After, Journal.Now, Some.Cancel()).After, Refused, Changed: false);

    private CommandReply NotAllowed => new(id, null, Refused, Changed: false);

    [Fact]
    public async Task Only_the_region_is_asked_while_no_members_are_changing_however_long_its_answer_takes()
    {
        var answer = AskAsync(route, id);
        var (execute, sender) = await ReceiveInRegionAsync();
        execute.ValidUntil.ShouldBe(Journal.Now + TimeSpan.FromSeconds(5));
        execute.CommandId.ShouldNotBe(Guid.Empty);
        for (var i = 0; i < 20; i++)
            await PassStandInDelayAsync();
        await standIns.ShouldHaveNoMessageAsync();
        sender.Tell(NotAllowed);
        (await answer).ShouldBe(NotAllowed);
    }

    [Fact]
    public async Task Approval_that_was_too_large_for_the_answer_is_read_from_the_database()
    {
        var stored = CommandSteps.Create(id, Journal.Now).After;
        Journal.Store(stored);
        var answer = AskAsync(route, id);
        (await ReceiveInRegionAsync()).Sender.Tell(Done with { IsApprovalOmitted = true });
        (await answer).ShouldBe(Done with { Approval = stored });
        Journal.Down = true;
        answer = AskAsync(route, id);
        (await ReceiveInRegionAsync()).Sender.Tell(Done with { IsApprovalOmitted = true });
        (await answer).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.OutcomeUnknown);
    }

    [Fact]
    public async Task Active_entity_on_this_node_is_asked_directly_and_the_region_is_asked_if_it_is_ending()
    {
        var entity = CreateTestProbe("entity");
        var active = Here.Add(id, entity);
        var answer = AskAsync(route, id);
        await entity.ExpectMsgAsync<ExecuteCommand>();
        Here.Remove(active);
        entity.LastSender.Tell(new CommandFailed(id, CommandFailure.NotTaken, "it was ending"));
        var (_, sender) = await ReceiveInRegionAsync();
        sender.Tell(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task Stand_in_is_asked_after_half_a_second_while_members_are_changing_and_its_effect_is_the_answer()
    {
        LoseOther();
        var answer = AskAsync(route, id);
        var (execute, _) = await ReceiveInRegionAsync();
        await TestDispatcher.DrainAsync();
        Time.Advance(TimeSpan.FromMilliseconds(499));
        await standIns.ShouldHaveNoMessageAsync();
        Time.Advance(TimeSpan.FromMilliseconds(1));
        var asked = await standIns.ExpectMsgAsync<ExecuteCommand>();
        (asked.CommandId, asked.Command).ShouldBe((execute.CommandId, execute.Command));
        (asked.ValidUntil - execute.ValidUntil).ShouldBe(TimeSpan.FromSeconds(7), "the stand-in may have to wait for the end of the shard's time");
        standIns.Reply(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task Stand_in_is_asked_when_the_shard_has_moved_without_an_answer()
    {
        Members.Owner(ShardOfId, Other.Address);
        var answer = AskAsync(route, id);
        var (execute, _) = await ReceiveInRegionAsync();
        await PassStandInDelayAsync();
        await standIns.ShouldHaveNoMessageAsync();
        Members.Owner(ShardOfId, Self.Address);
        await PassStandInDelayAsync();
        (await standIns.ExpectMsgAsync<ExecuteCommand>()).CommandId.ShouldBe(execute.CommandId);
        standIns.Reply(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task No_stand_in_is_asked_when_the_region_answers_within_half_a_second()
    {
        LoseOther();
        var answer = AskAsync(route, id);
        (await ReceiveInRegionAsync()).Sender.Tell(Unchanged);
        (await answer).ShouldBe(Unchanged);
        await PassStandInDelayAsync();
        await standIns.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Shard_with_an_unreachable_owner_is_not_asked_and_the_stand_in_answers_alone()
    {
        Members.Owner(ShardOfId, Other.Address);
        LoseOther();
        var answer = AskAsync(route, id);
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        (await answer).ShouldBe(NotAllowed, "no other attempt is under way");
        await Region.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Command_is_not_done_when_its_shard_is_out_of_reach_and_no_more_stand_ins_are_allowed()
    {
        Members.Owner(ShardOfId, Other.Address);
        LoseOther();
        var answer = AskAsync(route, id);
        await ReplyNotTakenAsync(standIns);
        (await answer).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotTaken);
        await Region.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Command_that_no_entity_of_the_shard_took_goes_to_the_stand_in_at_once()
    {
        LoseOther();
        var answer = AskAsync(route, id);
        await ReplyNotTakenAsync(Region);
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Unchanged);
        (await answer).ShouldBe(Unchanged, "the first attempt has answered");
    }

    [Fact]
    public async Task Refusal_of_the_stand_in_waits_for_the_region_and_an_effect_there_is_the_answer()
    {
        var (answer, region) = await RefusedByStandInAsync(NotAllowed);
        answer.IsCompleted.ShouldBeFalse();
        region.Tell(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task Stand_in_is_asked_once_more_when_the_region_has_committed_nothing()
    {
        var (answer, region) = await RefusedByStandInAsync(NotAllowed);
        region.Tell(new CommandFailed(id, CommandFailure.NotDone, "no database"));
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Unchanged);
        (await answer).ShouldBe(Unchanged);
    }

    [Fact]
    public async Task Stand_in_is_asked_once_more_after_the_time_of_the_shard()
    {
        var (answer, _) = await RefusedByStandInAsync(NotAllowed);
        Time.Advance(TimeSpan.FromSeconds(0.4));
        await standIns.ShouldHaveNoMessageAsync();
        Time.Advance(TimeSpan.FromSeconds(0.2));
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        (await answer).ShouldBe(NotAllowed);
    }

    [Fact]
    public async Task Stand_in_is_not_asked_again_before_a_commit_of_the_shard_that_began_in_time_has_ended()
    {
        var (answer, _) = await RefusedByStandInAsync(NotAllowed);
        Journal.Hold();
        for (var i = 0; i < 4; i++)
        {
            Time.Advance(TimeSpan.FromSeconds(0.6));
            await TestDispatcher.DrainAsync();
        }

        await standIns.ShouldHaveNoMessageAsync();
        Journal.Release();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Unchanged);
        (await answer).ShouldBe(Unchanged);
    }

    [Fact]
    public async Task Refusal_waits_longer_for_a_command_that_was_sent_before_members_changed()
    {
        var answer = AskAsync(route, id);
        await ReceiveInRegionAsync();
        LoseOther();
        await PassStandInDelayAsync();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        await TestDispatcher.DrainAsync();
        Time.Advance(TimeSpan.FromSeconds(4.4));
        await standIns.ShouldHaveNoMessageAsync();
        Time.Advance(TimeSpan.FromSeconds(0.2));
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        (await answer).ShouldBe(NotAllowed);
    }

    [Fact]
    public async Task Stand_in_is_asked_when_the_command_came_too_late_to_its_shard()
    {
        LoseOther();
        var answer = AskAsync(route, id);
        (await ReceiveInRegionAsync()).Sender.Tell(new CommandFailed(id, CommandFailure.NotDone, "late"));
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        (await answer).ShouldBe(NotAllowed, "no other attempt is under way");
    }

    [Fact]
    public async Task Refusal_waits_for_the_time_of_the_shard_when_the_shard_does_not_know_its_outcome()
    {
        var (answer, region) = await RefusedByStandInAsync(NotAllowed);
        region.Tell(new CommandFailed(id, CommandFailure.OutcomeUnknown, "connection lost"));
        await standIns.ShouldHaveNoMessageAsync();
        await PassTimeLimitAsync();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        (await answer).ShouldBe(NotAllowed);
    }

    [Fact]
    public async Task Outcome_is_unknown_when_the_shard_did_not_answer_and_the_stand_in_could_not_find_out()
    {
        var (answer, _) = await RefusedByStandInAsync(NotAllowed);
        await PassTimeLimitAsync();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(new CommandFailed(id, CommandFailure.NotDone, "too late to remember the command"));
        (await answer).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.OutcomeUnknown);
    }

    [Fact]
    public async Task Outcome_is_unknown_when_the_stand_in_does_not_know_it()
    {
        var (answer, _) = await RefusedByStandInAsync(new CommandFailed(id, CommandFailure.OutcomeUnknown, "connection lost"));
        (await answer).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.OutcomeUnknown);
    }

    [Fact]
    public async Task Outcome_is_unknown_when_neither_the_region_nor_the_database_answers()
    {
        var (answer, _) = await RefusedByStandInAsync(NotAllowed);
        Journal.Down = true;
        await PassTimeLimitAsync();
        (await answer).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.OutcomeUnknown);
    }

    [Fact]
    public async Task First_answer_to_a_timer_command_is_returned_because_every_entity_does_the_same()
    {
        var answer = AskAsync(route, id, new ApprovalCommand.RunDueTimers());
        await ReceiveInRegionAsync();
        LoseOther();
        await PassStandInDelayAsync();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Unchanged);
        (await answer).ShouldBe(Unchanged);
    }

    [Fact]
    public async Task Timer_of_a_passive_approval_does_not_wait_for_the_shard_while_members_are_changing()
    {
        LoseOther();
        var answer = AskAsync(route, id, new ApprovalCommand.RunDueTimers());
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Done);
        (await answer).ShouldBe(Done);
        await Region.ShouldHaveNoMessageAsync();
    }

    [Fact]
    public async Task Only_a_timer_bypasses_a_host_that_is_still_warming_up()
    {
        LetOtherJoin();
        var timer = AskAsync(route, id, new ApprovalCommand.RunDueTimers());
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(Done);
        (await timer).ShouldBe(Done);

        var vote = AskAsync(route, id);
        var (execute, sender) = await ReceiveInRegionAsync();
        execute.Command.ShouldNotBeOfType<ApprovalCommand.RunDueTimers>();
        sender.Tell(Done);
        (await vote).ShouldBe(Done);
    }

    [Fact]
    public async Task Timer_goes_to_the_shard_if_no_stand_in_is_free()
    {
        LoseOther();
        var answer = AskAsync(route, id, new ApprovalCommand.RunDueTimers());
        await ReplyNotTakenAsync(standIns);
        (await ReceiveInRegionAsync()).Sender.Tell(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task Command_is_not_sent_before_the_time_of_the_database_is_known()
    {
        var unknown = new DatabaseClock(Time);
        using var early = new ClusterRoute(new RouteServices
        {
            Region = Region,
            Active = Here,
            StandIns = standIns,
            Members = Members,
            Reads = new StateReads(Journal, unknown, Time),
            Clock = unknown,
            Options = Services.Options,
            Time = Time,
        });
        Journal.Down = true;
        (await AskAsync(early, id)).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        await Region.ShouldHaveNoMessageAsync();
        Journal.Down = false;
        var answer = AskAsync(early, id);
        var (execute, sender) = await ReceiveInRegionAsync();
        execute.ValidUntil.ShouldBe(Journal.Now + TimeSpan.FromSeconds(5));
        sender.Tell(Done);
        (await answer).ShouldBe(Done);
    }

    [Fact]
    public async Task Metrics_count_the_answers_of_the_region_and_of_stand_ins()
    {
        var counted = new ConcurrentBag<string>();
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, meters) =>
            {
                if (instrument.Name.StartsWith("approvals.commands.by_", StringComparison.Ordinal))
                    meters.EnableMeasurementEvents(instrument);
            },
        };
        listener.SetMeasurementEventCallback<long>((instrument, _, _, _) => counted.Add(instrument.Name));
        listener.Start();
        var answer = AskAsync(route, id);
        (await ReceiveInRegionAsync()).Sender.Tell(Done);
        await answer;
        var (refused, region) = await RefusedByStandInAsync(NotAllowed);
        region.Tell(Done);
        await refused;
        (refused, region) = await RefusedByStandInAsync(NotAllowed);
        region.Tell(new CommandFailed(id, CommandFailure.NotDone, "no database"));
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(NotAllowed);
        await refused;
        counted.Order(StringComparer.Ordinal).ShouldBe(["approvals.commands.by_region", "approvals.commands.by_region", "approvals.commands.by_stand_in"]);
    }

    private async Task ReplyNotTakenAsync(TestProbe asked)
    {
        for (var attempt = 0; attempt < 3; attempt++)
        {
            await asked.ExpectMsgAsync<ExecuteCommand>();
            asked.Reply(new CommandFailed(id, CommandFailure.NotTaken, "none"));
        }
    }

    private async Task<(Task<object> Answer, IActorRef Region)> RefusedByStandInAsync(object reply, ApprovalCommand? command = null)
    {
        LoseOther();
        var answer = AskAsync(route, id, command);
        var (_, sender) = await ReceiveInRegionAsync();
        await PassStandInDelayAsync();
        await standIns.ExpectMsgAsync<ExecuteCommand>();
        standIns.Reply(reply);
        await TestDispatcher.DrainAsync();
        return (answer, sender);
    }
}
