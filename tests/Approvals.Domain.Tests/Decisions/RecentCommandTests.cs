using System.Text.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Tests.Decisions;

/// <summary>A command can be delivered twice. It has only one effect, because the approval remembers the ids of recent commands.</summary>
public sealed class RecentCommandTests
{
    private static readonly Guid First = new(1, 0, 0, new byte[8]);
    private static readonly Guid Second = new(2, 0, 0, new byte[8]);
    private static readonly Guid Third = new(3, 0, 0, new byte[8]);

    private static readonly Dictionary<string, (PastStep[] Before, ApprovalCommand Command)> Commands = new(StringComparer.Ordinal)
    {
        ["create"] = ([], Create(Request())),
        ["vote"] = ([Requested(quorum: 2)], Approve(Ann)),
        ["last vote"] = ([Requested()], Approve(Ann)),
        ["retract"] = ([Requested(quorum: 2), Approved(Ann)], Retract(Ann)),
        ["delegate"] = ([Requested()], DelegateTo(Ann, Dora)),
        ["revoke"] = ([Requested(), DelegatedTo(Ann, Dora)], RevokeDelegation(Ann)),
        ["comment"] = ([Requested()], Comment(Ann)),
        ["remind"] = ([Requested()], Remind(Rita)),
        ["cancel"] = ([Requested()], Cancel(Rita)),
        ["override"] = ([Requested()], Override(Operator)),
        ["erase"] = ([Requested(), Approved(Ann)], Erase(Operator)),
    };

    public static TheoryData<string> Names => [.. Commands.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void Repeated_command_id_changes_nothing_and_is_not_refused(string name)
    {
        var (before, command) = Commands[name];
        var scenario = Given(before).When(command, First);
        scenario.ThenResult(result => result.Changed.ShouldBeTrue());
        scenario.Approval!.RecentCommands.ShouldBe([new RecentCommand(First, Start)]);
        scenario.After(TimeSpan.FromSeconds(9)).When(command with { IfMatch = [77] }, First).ThenUnchanged()
            .ThenResult(result => result.Changed.ShouldBeFalse());
    }

    [Fact]
    public void Repeated_command_id_of_a_retracted_vote_changes_nothing() => Given(Requested(quorum: 2)).When(Approve(Ann), First).When(Retract(Ann), Second)
        .When(Approve(Ann), First).ThenUnchanged().ThenState(approval => approval.Votes.ShouldBeEmpty());

    [Fact]
    public void Vote_with_a_new_command_id_counts_after_a_retraction() => Given(Requested(quorum: 2)).When(Approve(Ann), First).When(Retract(Ann), Second)
        .When(Approve(Ann), Third).Then(VoteCast(Ann));

    [Fact]
    public void Repeated_command_id_still_runs_due_timers() => Given(Requested(quorum: 2), Minutes(59.9)).When(Approve(Ann), First)
        .When(Minutes(0.1)).When(Approve(Ann), First).Then(Decided(Outcome.Rejected, Cause.Timeout));

    [Fact]
    public void Command_id_of_a_refused_command_is_not_kept()
    {
        Given(Requested(Request() with { RequireComment = true })).When(Approve(Ann), First).ThenRefused(RefusalCode.CommentRequired)
            .ThenState(approval => approval.RecentCommands.ShouldBeEmpty());
        Given(Requested(), Minutes(60)).When(Approve(Ann), First).ThenRefused(RefusalCode.AlreadyDecided, Decided(Outcome.Rejected, Cause.Timeout))
            .ThenState(approval => approval.RecentCommands.ShouldBeEmpty());
    }

    [Fact]
    public void Erasure_by_retention_keeps_no_command_id_and_has_one_effect()
    {
        var erase = Erase(new Caller(ServerNames.Retention, [], Roles.Operator));

        Given(Requested(), Approved(Ann)).When(erase, First).ThenState(approval => approval.RecentCommands.ShouldBeEmpty())
            .When(erase, First).ThenUnchanged();
    }

    [Fact]
    public void Command_ids_are_kept_for_ten_seconds_by_the_time_of_newer_events()
    {
        var scenario = Given(Requested(quorum: 3)).When(Approve(Ann), First).After(TimeSpan.FromMilliseconds(1)).When(Comment(Ann), Second);
        scenario.When(Minutes(1)).When(Approve(Ann), First).ThenUnchanged();
        Given(Requested(quorum: 3)).When(Approve(Ann), First).After(TimeSpan.FromMilliseconds(1)).When(Comment(Ann), Second)
            .After(TimeSpan.FromMilliseconds(9_999)).When(Comment(Bob), Third)
            .ThenState(approval => approval.RecentCommands.Select(command => command.Id).ShouldBe([Second, Third]));
        Given(Requested(quorum: 3)).When(Approve(Ann), First).After(TimeSpan.FromSeconds(10)).When(Comment(Bob))
            .ThenState(approval => approval.RecentCommands.ShouldBeEmpty());
    }

    [Fact]
    public void Command_ids_are_kept_however_many_there_are()
    {
        var approval = Given(Requested()).Approval!;
        var ids = Enumerable.Range(1, 1_000).Select(i => new Guid(i, 0, 0, new byte[8])).ToList();
        foreach (var id in ids)
        {
            approval = Evolver.Evolve(approval, new RecordedEvent
            {
                ApprovalId = Id,
                Version = approval.Version + 1,
                At = Start,
                Actor = Ann.Self,
                Channel = Channel.Api,
                Address = null,
                Key = null,
                Event = new ApprovalEvent.Commented(Ann.Self, "-"),
                CommandId = id,
            });
        }

        approval.RecentCommands.Select(command => command.Id).ShouldBe(ids);
    }

    [Fact]
    public void Command_id_of_several_events_is_kept_once() =>
        Given(Requested(), Done(DelegateTo(Ann, Dora))).When(Approve(Bob), First)
            .ThenState(approval => approval.RecentCommands.ShouldBe([new RecentCommand(First, Start)]));

    [Fact]
    public void Command_ids_are_in_the_snapshot_only_if_there_are_any()
    {
        var approval = Given(Requested(quorum: 2)).When(Approve(Ann), First).Approval!;
        var text = JsonSerializer.Serialize(ApprovalSnapshot.Of(approval), DomainJson.Compact.ApprovalSnapshot);
        text.ShouldContain("\"recentCommands\":[{\"id\":\"00000001-0000-0000-0000-000000000000\",\"at\":\"2026-01-31T09:30:00.000Z\"}]");
        JsonSerializer.Deserialize(text, DomainJson.Compact.ApprovalSnapshot)!.Restore(Id, approval.Request).HasApplied(First).ShouldBeTrue();
        JsonSerializer.Serialize(ApprovalSnapshot.Of(Given(Requested()).Approval!), DomainJson.Compact.ApprovalSnapshot).ShouldNotContain("recentCommands");
    }
}
