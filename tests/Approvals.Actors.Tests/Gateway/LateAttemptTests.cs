using Akka.Actor;
using Approvals.Actors.Entities;
using Approvals.Actors.Gateway;
using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Gateway;

/// <summary>A command that is delayed on its way to the shard, while a stand-in executes it. Both are real entities with one journal.</summary>
public sealed class LateAttemptTests : RouteTestKit
{
    private readonly ClusterRoute route;

    public LateAttemptTests() => route = RouteTo(LocalEntities.StartStandIns(Sys, Services));

    public static TheoryData<string> Names => ["vote", "comment", "delegate", "retract", "remind", "cancel"];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Late_command_has_no_effect_after_a_stand_in_executed_it(string name)
    {
        var id = await CreateAsync();
        if (name == "retract")
            await AskAsync(id, Some.Approve(Some.Ann));
        ApprovalCommand command = name switch
        {
            "vote" => Some.Approve(Some.Ann),
            "comment" => Some.Comment(Some.Ann, "once"),
            "delegate" => new ApprovalCommand.Delegate(Some.Ann, Some.Cleo.Self, null),
            "retract" => Some.Retract(Some.Ann),
            "remind" => new ApprovalCommand.Remind(Some.Requester),
            _ => Some.Cancel(),
        };
        var (answer, execute, region) = await DelayAsync(id, command);
        (await answer).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        ApprovalCommand? undo = name switch
        {
            "vote" => Some.Retract(Some.Ann),
            "delegate" => new ApprovalCommand.RevokeDelegation(Some.Ann),
            "retract" => Some.Approve(Some.Ann),
            _ => null,
        };
        if (undo is not null)
            (await AskAsync(id, undo)).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        var version = Journal.Stored(id)!.Version;
        Time.Advance(TimeSpan.FromSeconds(2.5));
        Entities.Tell(execute, region);
        await TestDispatcher.DrainAsync();
        Journal.Stored(id)!.Version.ShouldBe(version);

        // After ten more seconds the approval has forgotten the id of the command, which is then refused because its time limit has passed.
        Time.Advance(TimeSpan.FromSeconds(10));
        (await AskAsync(id, Some.Comment(Some.Operator, "so that its id is forgotten"))).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        (await AskAsync(execute)).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        Journal.Stored(id)!.Version.ShouldBe(version + 1);
    }

    [Fact]
    public async Task Late_command_has_no_effect_after_the_refusal_of_the_stand_in_was_returned()
    {
        var (id, answer, execute, region) = await RefusedAsync();
        await PassTimeLimitAsync();
        (await answer).ShouldBeOfType<CommandReply>().Refusal!.Code.ShouldBe(RefusalCode.AlreadyVoted);
        await AskAsync(id, Some.Retract(Some.Ann));
        Entities.Tell(execute, region);
        await TestDispatcher.DrainAsync();
        Journal.Stored(id)!.Votes.ShouldBeEmpty();
    }

    [Fact]
    public async Task Late_command_that_takes_effect_before_the_refusal_is_returned_is_answered_with_its_effect()
    {
        var (id, answer, execute, region) = await RefusedAsync();
        await AskAsync(id, Some.Retract(Some.Ann));
        Time.Advance(TimeSpan.FromSeconds(2.5));
        Entities.Tell(execute, region);
        (await answer).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        Journal.Stored(id).ShouldBeOfType<Approval.Decided>().Votes.ShouldHaveSingleItem().Verdict.ShouldBe(Verdict.Reject);
    }

    [Fact]
    public async Task Late_command_is_answered_with_its_effect_also_when_the_answer_of_the_shard_is_lost()
    {
        var (id, answer, execute, _) = await RefusedAsync();
        await AskAsync(id, Some.Retract(Some.Ann));
        (await AskAsync(execute)).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        await PassTimeLimitAsync();
        var reply = (await answer).ShouldBeOfType<CommandReply>();
        (reply.Refusal, reply.Changed, reply.Approval!.Version).ShouldBe((null, true, Journal.Stored(id)!.Version));
    }

    [Fact]
    public async Task Stand_in_returns_the_effect_at_once_when_only_the_answer_of_the_shard_is_lost()
    {
        var id = await CreateAsync();
        LoseOther();
        var answer = AskAsync(route, id, Some.Comment(Some.Ann, "once"));
        var (execute, _) = await ReceiveInRegionAsync();
        (await AskAsync(execute)).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        await PassStandInDelayAsync();
        var reply = (await answer).ShouldBeOfType<CommandReply>();
        (reply.Refusal, reply.Changed, reply.Approval!.Comments.Count).ShouldBe((null, true, 1));
    }

    [Fact]
    public async Task Late_create_has_no_second_effect_after_a_stand_in_executed_it()
    {
        var id = Guid.CreateVersion7();
        GeneratedIds.Add(id);
        var (answer, execute, region) = await DelayAsync(id, Some.Create(key: "once"));
        (await answer).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        Entities.Tell(execute, region);
        await TestDispatcher.DrainAsync();
        (await AskAsync(execute)).ShouldBeOfType<CommandReply>().Approval!.Version.ShouldBe(1);
        Journal.Rows(id).ShouldHaveSingleItem();
    }

    /// <summary>Sends a command that the region holds back, until the stand-in has received it too.</summary>
    private async Task<(Task<object> Answer, ExecuteCommand Execute, IActorRef Region)> DelayAsync(Guid id, ApprovalCommand command)
    {
        var answer = AskAsync(route, id, command);
        var (execute, region) = await ReceiveInRegionAsync();
        LoseOther();
        await PassStandInDelayAsync();
        return (answer, execute, region);
    }

    /// <summary>Ann has approved and now rejects. The stand-in has refused the rejection, and the region has not answered yet.</summary>
    private async Task<(Guid Id, Task<object> Answer, ExecuteCommand Execute, IActorRef Region)> RefusedAsync()
    {
        var id = await CreateAsync();
        await AskAsync(id, Some.Approve(Some.Ann));
        var (answer, execute, region) = await DelayAsync(id, Some.Reject(Some.Ann));
        answer.IsCompleted.ShouldBeFalse();
        return (id, answer, execute, region);
    }
}
