using Approvals.Domain.Inbox;
using Approvals.Domain.Requests;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;

namespace Approvals.Domain.Tests.Projections;

public sealed class ProjectionTests
{
    private static readonly DateTimeOffset Deadline = Start.AddHours(1);

    private static readonly ApprovalRequest TwoStages = Request(
        stages: [StageOf(OneOf(Ann.Self, Carl.Self)), StageOf(OneOf(Security))], escalation: [Level(15, Legal)]) with
    { NotifyUsers = ["eve@example.com"] };

    private static InboxRow[] Inbox(params PastStep[] before) => [.. InboxRow.Of(Given(before).Approval!)];

    private static string[] OpenFor(params PastStep[] before) => [.. Inbox(before).Where(row => row.Open).Select(row => row.Principal)];

    [Fact]
    public void Inbox_rows_are_open_for_the_open_stage_and_closed_for_other_readers() =>
        Inbox(Requested(TwoStages)).ShouldBe(
        [
            new InboxRow("user:ann", true, Deadline), new InboxRow("user:carl", true, Deadline), new InboxRow("group:security", false, Deadline),
            new InboxRow("user:eve@example.com", false, Deadline),
        ]);

    [Fact]
    public void Inbox_rows_of_the_next_stage_open_with_the_stage() => OpenFor(Requested(TwoStages), Approved(Ann)).ShouldBe(["group:security"]);

    [Fact]
    public void Inbox_rows_of_escalation_targets_are_open() =>
        OpenFor(Requested(TwoStages), Minutes(15), Done(RunDueTimers())).ShouldBe(["user:ann", "user:carl", "group:legal"], ignoreOrder: true);

    [Fact]
    public void Inbox_row_of_the_delegate_is_open() => OpenFor(Requested(TwoStages), DelegatedTo(Ann, Dora)).ShouldContain("user:dora");

    [Fact]
    public void Inbox_row_is_open_only_for_the_last_delegate_of_a_chain()
    {
        var open = OpenFor(Requested(TwoStages), DelegatedTo(Ann, Bob), DelegatedTo(Bob, Dora));
        open.ShouldContain("user:dora");
        open.ShouldNotContain("user:bob");
    }

    [Fact]
    public void Inbox_row_of_the_delegate_for_a_later_stage_is_closed() =>
        OpenFor(Requested(TwoStages), DelegatedTo(Bob.In(Security), Dora)).ShouldBe(["user:ann", "user:carl"]);

    [Fact]
    public void Inbox_row_of_the_delegate_is_closed_after_the_revocation() =>
        Inbox(Requested(TwoStages), DelegatedTo(Ann, Dora), RevokedDelegation(Ann)).ShouldContain(new InboxRow("user:dora", false, Deadline));

    [Fact]
    public void Inbox_rows_are_kept_and_closed_after_the_decision() =>
        Inbox(Requested(TwoStages), Cancelled()).ShouldAllBe(row => !row.Open && row.Deadline == null);

    [Fact]
    public void Inbox_has_a_row_for_the_role_approver_if_anyone_may_vote()
    {
        OpenFor(Requested(Request(from: []))).ShouldBe(["role:approver"]);
        Inbox(Requested(Request(stages: [StageOf(OneOf(Ann.Self)), StageOf(OneOf())]))).ShouldContain(new InboxRow("role:approver", false, Deadline));
        Inbox(Requested(Request(stages: [StageOf(OneOf(Ann.Self), OneOf())]))).ShouldContain(row => row.Principal == "role:approver");
    }

    [Fact]
    public void Inbox_changes_have_only_the_rows_that_differ()
    {
        var scenario = Given(Requested(TwoStages));
        InboxRow.Changes(null, scenario.Approval!).Added.Count.ShouldBe(4);
        var before = scenario.Approval;
        var commented = InboxRow.Changes(before, scenario.When(Comment(Ann)).Approval!);
        commented.Added.ShouldBeEmpty();
        commented.Changed.ShouldBeEmpty();
        var voted = InboxRow.Changes(before, scenario.When(Approve(Ann)).Approval!);
        voted.Added.ShouldBeEmpty();
        voted.Changed.ShouldBe(
            [new InboxRow("user:ann", false, Deadline), new InboxRow("user:carl", false, Deadline), new InboxRow("group:security", true, Deadline)]);
        // This needs another scenario, because Ann cannot delegate after her vote.
        InboxRow.Changes(before, Given(Requested(TwoStages)).When(DelegateTo(Ann, Dora)).Approval!).Added.ShouldBe([new InboxRow("user:dora", true, Deadline)]);
    }

    [Fact]
    public void Vote_rows_have_votes_and_delegations() =>
        VoteRow.Of(Given(Requested(Request(quorum: 3, from: [Security, Ann.Self, Bob.Self], rejections: 2)), Approved(Ann), Rejected(Bob), DelegatedTo(Carl.In(Security), Dora)).Journal)
            .ShouldBe(
            [
                new VoteRow(Ann.Self, VoteRowVerdict.Approve, Start), new VoteRow(Bob.Self, VoteRowVerdict.Reject, Start),
                new VoteRow(Carl.Self, VoteRowVerdict.Delegated, Start),
            ]);

    [Fact]
    public void Vote_rows_are_empty_after_a_retraction_or_revocation() =>
        VoteRow.Of(Given(Requested(quorum: 2), Approved(Ann), DelegatedTo(Bob, Dora), Minutes(1), Retracted(Ann), RevokedDelegation(Bob)).Journal).ShouldBe(
            [new VoteRow(Ann.Self, VoteRowVerdict.None, Start.AddMinutes(1)), new VoteRow(Bob.Self, VoteRowVerdict.None, Start.AddMinutes(1))]);

    [Fact]
    public void Vote_rows_hide_the_request_from_other_starters_even_if_it_lists_them()
    {
        var created = Given(Requested(Request() with { OtherStarters = [Ann.Self, Dora.Self] })).Journal.Single();
        VoteRow.Of([created]).Select(row => row.Principal).ShouldBe([Ann.Self, Dora.Self]);

        var fromOlderVersion = (ApprovalEvent.Requested)created.Event with { IsHiddenFromListedStarters = false };
        VoteRow.Of([created with { Event = fromOlderVersion }]).Select(row => row.Principal).ShouldBe([Dora.Self]);
    }

    [Fact]
    public void Scheduled_timers_are_the_upcoming_timers()
    {
        var scenario = Given(Requested(TwoStages with { RemindBeforeMs = [300_000] }));
        ScheduledTimer.Of(scenario.Approval).ShouldBe(
        [
            new ScheduledTimer(TimerKind.Escalation, Start.AddMinutes(15)), new ScheduledTimer(TimerKind.Reminder, Start.AddMinutes(55)), new ScheduledTimer(TimerKind.Deadline, Deadline),
        ]);
        ScheduledTimer.Of(scenario.When(Cancel(Rita)).Approval).ShouldBeEmpty();
        ScheduledTimer.Of(null).ShouldBeEmpty();
    }
}
