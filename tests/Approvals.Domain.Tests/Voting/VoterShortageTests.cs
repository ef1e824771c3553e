using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Voting;

public sealed class VoterShortageTests
{
    private static readonly Guid AnnId = Guid.Parse("0199a0b0-0000-7000-8000-00000000000a");

    private static readonly Caller AnnWhoLeft = Ann.As(Roles.None) with
    {
        Person = new Person(AnnId, [new HeldName(Ann.Self, HeldName.Always, Start.AddMinutes(1))])
        {
            IsActive = false,
        },
    };

    [Fact]
    public void Named_approver_who_cannot_vote_is_reported_with_the_reason()
    {
        var approval = Pending(Request(from: [Ann.Self]));
        var successor = Ann with { Person = new Person(Guid.Empty, [new HeldName(Ann.Self, Start.AddMinutes(1))]) };

        ShortageOf(approval, Ann).ShouldBeNull();
        ReasonsOf(ShortageOf(approval, AnnWhoLeft)).ShouldBe(["ann Left"]);
        ReasonsOf(ShortageOf(approval, successor)).ShouldBe(["ann Left"]);
        ReasonsOf(ShortageOf(approval, Ann.As(Roles.Requester))).ShouldBe(["ann NoApproverRole"]);
        ReasonsOf(ShortageOf(approval)).ShouldBe(["ann NoAccount"]);
    }

    [Fact]
    public void Names_groups_and_roles_that_are_not_known_never_run_out()
    {
        var nothing = new KnownVoters([], new HashSet<Principal>(), HasEveryApprover: false);
        var onlyAnn = new KnownVoters([AnnWhoLeft], new HashSet<Principal> { Ann.Self }, HasEveryApprover: false);

        Reachability.ShortageOf(Pending(Request(from: [Ann.Self])), nothing).ShouldBeNull();
        Reachability.ShortageOf(Pending(Request(quorum: 5, from: [])), nothing).ShouldBeNull();
        Reachability.ShortageOf(Pending(Request(quorum: 5, from: [Ann.Self, Security])), onlyAnn).ShouldBeNull();
        Reachability.ShortageOf(Pending(Request(from: [Ann.Self, Bob.Self])), onlyAnn).ShouldBeNull();
        Reachability.ShortageOf(Pending(Request(quorum: 2, from: [Ann.Self, Bob.Self])), onlyAnn).ShouldNotBeNull().Missing.ShouldBe(1);
    }

    [Fact]
    public void Requester_counts_as_a_member_only_if_self_approval_is_allowed()
    {
        var request = Request(quorum: 2, from: [Security]);
        Caller[] members = [Ann.In(Security), Rita.In(Security), Bob.In(Legal)];

        ShortageOf(Pending(request), members).ShouldNotBeNull().Groups.ShouldBe([Security]);
        ShortageOf(Pending(request with { AllowSelfApproval = true }), members).ShouldBeNull();
        ShortageOf(Pending(Request(from: [])), Rita).ShouldNotBeNull().NeedsAnyApprover.ShouldBeTrue();
        ShortageOf(Pending(Request(from: [])), Rita, Ann).ShouldBeNull();
    }

    [Fact]
    public void Approval_stays_after_its_voter_has_left_and_counts_once()
    {
        var approval = Pending(Request(quorum: 2, from: [Security]), Approve(Ann.In(Security)));

        ShortageOf(approval, AnnWhoLeft, Bob.In(Security)).ShouldBeNull();
        ShortageOf(approval, Ann.In(Security)).ShouldNotBeNull().Missing.ShouldBe(1);
    }

    [Fact]
    public void Member_who_has_rejected_does_not_count()
    {
        var approval = Pending(Request(from: [Security], rejections: 2), Reject(Ann.In(Security)));

        ShortageOf(approval, Ann.In(Security)).ShouldNotBeNull().Unavailable.ShouldBeEmpty();
    }

    [Fact]
    public void One_person_cannot_fill_two_stages()
    {
        var approval = Pending(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Legal))]));

        ShortageOf(approval, Ann.In(Security, Legal)).ShouldNotBeNull().Groups.ShouldBe([Security, Legal]);
        ShortageOf(approval, Ann.In(Security), Bob.In(Security)).ShouldNotBeNull().Groups.ShouldBe([Legal]);
        ShortageOf(approval, Bob.In(Security), Carl.In(Security), Dora.In(Security), Ann.In(Security, Legal)).ShouldBeNull();
    }

    [Fact]
    public void Approval_strands_a_later_stage_only_if_that_stage_needs_the_voter()
    {
        var before = Pending(Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Legal))]));
        var ann = Ann.In(Security, Legal);
        var bob = Bob.In(Security);

        Strands(ann, bob).ShouldBeTrue();
        Strands(ann).ShouldBeTrue("the request was already short of one person");
        Strands(bob, ann).ShouldBeFalse();
        Strands(ann, Carl.In(Legal)).ShouldBeFalse();
        Strands(bob).ShouldBeFalse("the later stage has nobody, whoever votes");

        bool Strands(Caller voter, params Caller[] others) => Reachability.StrandsLaterStage(
            before,
            AvailableActions.Of(before, voter, Start).Approve.After!,
            new KnownVoters([voter, .. others], new HashSet<Principal> { Security, Legal }, HasEveryApprover: true));
    }

    [Fact]
    public void Delegate_counts_instead_of_the_delegator()
    {
        ShortageOf(Pending(Request(from: [Ann.Self]), DelegateTo(Ann, Bob)), AnnWhoLeft, Bob).ShouldBeNull();
        var delegated = Pending(Request(from: [Security]), DelegateTo(Bob.In(Security), Ann));
        ShortageOf(delegated, Bob.In(Security), Ann).ShouldBeNull();
        ReasonsOf(ShortageOf(delegated, Bob.In(Security), AnnWhoLeft)).ShouldBe(["ann Left"]);
    }

    [Fact]
    public void Delegate_whose_name_has_passed_to_someone_else_keeps_the_vote()
    {
        var bob = new Person(Guid.Parse("0199a0b0-0000-7000-8000-00000000000b"), [new HeldName(Bob.Self, HeldName.Always)]);
        var successor = Bob with { Person = new Person(Guid.Empty, [new HeldName(Bob.Self, Start.AddMinutes(1))]) };

        ShortageOf(Pending(Request(from: [Ann.Self]), DelegateTo(Ann, Bob) with { ToPerson = bob }), Ann, successor).ShouldBeNull();
    }

    [Theory]
    [InlineData(10L, TimeoutAction.Reject, 1, false)]
    [InlineData(null, TimeoutAction.Escalate, 1, false)]
    [InlineData(null, TimeoutAction.Reject, 2, false)]
    [InlineData(null, TimeoutAction.Reject, 1, true)]
    public void Escalation_counts_if_it_can_still_happen(long? afterMinutes, TimeoutAction action, int rejections, bool isShort)
    {
        var request = Request(
            from: [Ann.Self, Carl.Self], escalation: [Level(afterMinutes, Bob.Self)], timeoutAction: action, rejections: rejections);

        (ShortageOf(Pending(request), AnnWhoLeft, Bob) is not null).ShouldBe(isShort);
    }

    [Fact]
    public void Decided_request_has_no_shortage() =>
        ShortageOf(Scenario.Given(PastStep.Requested(), PastStep.Cancelled()).Decision()).ShouldBeNull();

    private static Approval.Pending Pending(ApprovalRequest request, params ApprovalCommand[] commands) =>
        Scenario.Given(PastStep.Requested(request), PastStep.Done(commands)).Open();

    /// <summary>Nobody exists besides these people.</summary>
    private static VoterShortage? ShortageOf(Approval approval, params Caller[] people)
    {
        HashSet<Principal> complete = [Ann.Self, Bob.Self, Carl.Self, Security, Legal];
        return Reachability.ShortageOf(approval, new KnownVoters(people, complete, HasEveryApprover: true));
    }

    private static IEnumerable<string> ReasonsOf(VoterShortage? shortage) =>
        shortage.ShouldNotBeNull().Unavailable.Select(voter => $"{voter.Name.Name} {voter.Reason}");
}
