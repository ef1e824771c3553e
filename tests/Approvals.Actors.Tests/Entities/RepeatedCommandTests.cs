using Approvals.Actors.Messages;
using Approvals.Actors.Tests.Support;
using Approvals.Domain;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Entities;

/// <summary>A command may arrive twice, or late. It has at most one effect.</summary>
public sealed class RepeatedCommandTests : EntityTestKit
{
    private static readonly Dictionary<string, (ApprovalCommand[] Before, ApprovalCommand Command)> Commands = new(StringComparer.Ordinal)
    {
        ["vote"] = ([], Some.Approve(Some.Ann)),
        ["last vote"] = ([Some.Approve(Some.Bob)], Some.Approve(Some.Ann)),
        ["retract"] = ([Some.Approve(Some.Ann)], Some.Retract(Some.Ann)),
        ["delegate"] = ([], new ApprovalCommand.Delegate(Some.Ann, Some.Cleo.Self, null)),
        ["revoke"] = ([new ApprovalCommand.Delegate(Some.Ann, Some.Cleo.Self, null)], new ApprovalCommand.RevokeDelegation(Some.Ann)),
        ["comment"] = ([], Some.Comment(Some.Ann, "Which build?")),
        ["remind"] = ([], new ApprovalCommand.Remind(Some.Requester)),
        ["cancel"] = ([], Some.Cancel()),
        ["override"] = ([], new ApprovalCommand.Override(Some.Operator, Outcome.Approved, "The site is down")),
        ["erase"] = ([Some.Cancel()], new ApprovalCommand.Erase(Some.Operator, "asked to")),
    };

    public static TheoryData<string> Names => [.. Commands.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task Repeated_command_is_answered_with_the_present_state_and_changes_nothing(string name)
    {
        var (before, command) = Commands[name];
        var id = await CreateAsync();
        foreach (var earlier in before)
            await AskAsync(id, earlier);
        var execute = Within(TimeSpan.FromSeconds(5), id, command);
        (await AskAsync(execute)).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        var version = Journal.Stored(id)!.Version;
        await ShouldChangeNothingAsync(execute, version);
        (await AskAsync(id, Some.Comment(Some.Operator, "meanwhile"))).ShouldBeOfType<CommandReply>();
        var now = Journal.Stored(id)!.Version;
        await ShouldChangeNothingAsync(execute, now);

        // A new entity, which did not execute the command, gives the same answer. So it does after the time limit of the command, because the command
        // has already had its effect.
        await EndEntityAsync(id);
        await ShouldChangeNothingAsync(execute, now);
        Time.Advance(TimeSpan.FromSeconds(6));
        await ShouldChangeNothingAsync(execute, now);
    }

    [Fact]
    public async Task Repeated_create_is_answered_with_the_approval_that_it_created()
    {
        var create = Within(TimeSpan.FromSeconds(5), Guid.CreateVersion7(), Some.Create(key: "once"));
        (await AskAsync(create)).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        await ShouldChangeNothingAsync(create, 1);
        await EndEntityAsync(create.ApprovalId);
        await ShouldChangeNothingAsync(create, 1);
    }

    [Fact]
    public async Task Repeated_vote_does_not_undo_its_retraction()
    {
        var id = await CreateAsync();
        var vote = Within(TimeSpan.FromSeconds(5), id, Some.Approve(Some.Ann));
        await AskAsync(vote);
        await AskAsync(id, Some.Retract(Some.Ann));
        (await ShouldChangeNothingAsync(vote, 3)).Approval!.Votes.ShouldBeEmpty();
        await EndEntityAsync(id);
        (await ShouldChangeNothingAsync(vote, 3)).Approval!.Votes.ShouldBeEmpty();
    }

    [Fact]
    public async Task Repeated_comment_in_the_same_write_has_one_effect()
    {
        var id = await CreateAsync();
        Journal.Hold();
        var other = AskAsync(id, Some.Approve(Some.Bob));
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write is not under way");
        var comment = Within(TimeSpan.FromSeconds(5), id, Some.Comment(Some.Ann, "once"));
        var attempts = new[] { AskAsync(comment), AskAsync(comment) };
        await TestDispatcher.DrainAsync();
        Journal.Release();
        await other;
        (await Task.WhenAll(attempts)).Select(reply => reply.ShouldBeOfType<CommandReply>().Changed).ShouldBe([true, false], ignoreOrder: true);
        Journal.Stored(id)!.Comments.ShouldHaveSingleItem();
    }

    [Fact]
    public async Task Vote_after_its_time_limit_is_not_done()
    {
        var id = await CreateAsync();
        var vote = Within(TimeSpan.FromSeconds(5), id, Some.Approve(Some.Ann));
        Time.Advance(TimeSpan.FromSeconds(5));
        await ShouldNotBeDoneAsync(vote);
        Journal.Stored(id)!.Version.ShouldBe(1);
    }

    [Fact]
    public async Task Create_after_its_time_limit_is_not_done()
    {
        await CreateAsync();
        var id = Guid.CreateVersion7();
        GeneratedIds.Add(id);
        await ShouldNotBeDoneAsync(Within(TimeSpan.Zero, id, Some.Create(key: "late")));
        Journal.Stored(id).ShouldBeNull();
    }

    [Fact]
    public async Task Vote_after_its_time_limit_still_applies_a_due_timeout()
    {
        var id = await CreateAsync(Some.Create(Some.Request(timeoutMs: 60_000)));
        await EndEntityAsync(id);
        Time.Advance(TimeSpan.FromMinutes(1));
        await ShouldNotBeDoneAsync(Within(TimeSpan.Zero, id, Some.Approve(Some.Ann)));
        Journal.Stored(id).ShouldBeOfType<Approval.Decided>().Decision.Cause.ShouldBe(Cause.Timeout);
    }

    [Fact]
    public async Task Write_is_limited_by_the_earliest_time_limit_of_its_commands_and_a_late_vote_is_not_done()
    {
        var id = await CreateAsync();
        Journal.Hold();
        var first = AskAsync(Within(TimeSpan.FromSeconds(20), id, Some.Comment(Some.Requester, "holds up the others")));
        await TestDispatcher.ExpectAsync(() => Journal.Waiting == 1, because: "the write is not under way");
        var inTime = AskAsync(Within(TimeSpan.FromSeconds(5), id, Some.Approve(Some.Ann)));
        var late = AskAsync(Within(TimeSpan.FromSeconds(2), id, Some.Approve(Some.Bob)));
        await TestDispatcher.DrainAsync();
        // Time passes right before the second write, so that the database finds the late vote, and not this node.
        Journal.BeforeNextAppend = () => Journal.BeforeNextAppend = () => Time.Advance(TimeSpan.FromSeconds(3));
        Journal.Release();
        (await first).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        (await inTime).ShouldBeOfType<CommandReply>().Changed.ShouldBeTrue();
        (await late).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);
        var writes = Journal.Appended.Where(entry => !entry.IsCheck).TakeLast(2).ToList();
        (writes[1].NotAfter - writes[0].NotAfter).ShouldBe(TimeSpan.FromSeconds(3));
        Journal.Stored(id)!.Votes.ShouldHaveSingleItem().By.ShouldBe(Some.Ann.Self);
    }

    [Fact]
    public async Task Deadline_before_the_time_limit_of_the_vote_limits_the_write()
    {
        var id = await CreateAsync(Some.Create(Some.Request(timeoutMs: 3_000)));
        await AskAsync(Within(TimeSpan.FromSeconds(5), id, Some.Approve(Some.Ann)));
        Journal.Appended.Last().NotAfter.ShouldBe(Journal.Stored(id)!.Deadline);
    }

    private ExecuteCommand Within(TimeSpan time, Guid id, ApprovalCommand command) => new(id, command, Guid.NewGuid(), Journal.Now + time);

    private async Task<CommandReply> ShouldChangeNothingAsync(ExecuteCommand execute, int version)
    {
        var reply = (await AskAsync(execute)).ShouldBeOfType<CommandReply>();
        (reply.Refusal, reply.Changed, reply.Approval!.Version).ShouldBe((null, false, version));
        Journal.Stored(execute.ApprovalId)!.Version.ShouldBe(version);
        return reply;
    }

    private async Task ShouldNotBeDoneAsync(ExecuteCommand execute) => (await AskAsync(execute)).ShouldBeOfType<CommandFailed>().Failure.ShouldBe(CommandFailure.NotDone);

    /// <summary>Ends the entity, so that the next command recovers a new one from the state row.</summary>
    private async Task EndEntityAsync(Guid id)
    {
        Entities.Tell(new ApprovalChanged(id, int.MaxValue, IsPending: true), TestActor);
        await TestDispatcher.ExpectAsync(() => Active.Count == 0, because: "the entity has not left");
    }
}
