using Approvals.Domain.Holds;
using Approvals.Domain.Principals;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Holds;

public sealed class HoldBoundaryTests
{
    private static readonly DateTimeOffset HolidayEnd = Holiday.Until!.Value;
    private static readonly ApprovalCommand.Exempt Hotfix = new(Operator, "Hotfix");

    [Fact]
    public void Commit_must_fall_between_the_nearest_changes_of_the_freezes()
    {
        var past = Incident with { From = Start.AddMinutes(1), Until = Start.AddMinutes(5) };

        var result = Given(During(past, Holiday with { From = Start.AddMinutes(9) }), Requested(), Minutes(5), Approved(Ann)).Last!;

        result.NotBefore.ShouldBe(Start.AddMinutes(5));
        result.NotAfter.ShouldBe(Start.AddMinutes(9));
    }

    [Fact]
    public void Deadline_limits_the_commit_if_it_comes_before_the_next_change() =>
        Given(During(Holiday), Requested(), Approved(Ann)).Last!.NotAfter.ShouldBe(Start.AddHours(1));

    [Theory]
    [InlineData(-1, HoldKind.Freeze)]
    [InlineData(0, HoldKind.Freeze)]
    [InlineData(1, HoldKind.StartTime)]
    public void Hold_that_ends_last_is_shown(int startAfterFreezeMs, HoldKind kind) =>
        Given(During(Holiday), Requested(Request() with { NotBefore = HolidayEnd.AddMilliseconds(startAfterFreezeMs) }))
            .CurrentView().Hold!.Kind.ShouldBe(kind);

    [Fact]
    public void Ready_request_shows_the_longest_hold_and_keeps_its_recorded_hold_until_the_release()
    {
        var held = Given(During(Holiday), Requested(), Approved(Ann));

        held.When(During(Holiday, Incident)).When(RunDueTimers()).ThenUnchanged().CurrentView().Hold
            .ShouldBe(new Hold(HoldKind.Freeze, "Holiday; Incident", Incident.Until, Ready: true));
        held.When(Lifted()).CurrentView().Hold!.Reason.ShouldBe("Holiday");
    }

    [Fact]
    public void Wait_must_outlast_the_hold()
    {
        var planned = Request() with { NotBefore = Start.AddMinutes(10) };

        Given().When(Create(planned with { WaitsForMs = 600_001 })).Then(Opened());
        Given().When(Create(planned with { WaitsForMs = 600_000 })).Decision().Decision.Reason
            .ShouldEndWith("The start time is 2026-01-31T09:40:00Z.");
    }

    [Fact]
    public void Lifting_releases_only_a_ready_request_before_its_deadline_or_an_unused_approval()
    {
        PastStep[] ready = [During(Incident), Requested(Request() with { ValidForMs = 600_000 }), Approved(Ann)];

        IsReleased(Given([.. ready, Minutes(9)])).ShouldBeTrue();
        IsReleased(Given([.. ready, Minutes(10)])).ShouldBeFalse();
        IsReleased(Given(During(Incident), Requested())).ShouldBeFalse();
        IsReleased(Given(Requested(), Approved(Ann), During(Incident), Minutes(90))).ShouldBeTrue();

        static bool IsReleased(Scenario scenario) => scenario.Freezes.ReleasesOnLift(Incident.Id, scenario.Approval!, scenario.Now);
    }

    [Fact]
    public void Override_before_the_start_time_can_run_immediately() =>
        Given(Requested(Request() with { NotBefore = HolidayEnd }), Overridden(Outcome.Approved)).CurrentView().Hold.ShouldBeNull();

    [Fact]
    public void Reopened_request_without_a_timeout_ends_with_the_wait() =>
        Given(During(Incident), Requested(Request(timeoutMinutes: null) with { WaitsForMs = 600_000 }), Approved(Ann), Retracted(Ann))
            .Open().Deadline.ShouldBe(Start.AddMinutes(10));

    [Fact]
    public void Retraction_of_a_surplus_vote_leaves_the_request_ready_without_that_voter() =>
        Given(During(Incident), Requested(Request(stages: [StageOf(OneOf(Ann.Self, Bob.Self), OneOf(Carl.Self))])))
            .When(Done(Approve(Ann), Approve(Bob), Approve(Carl)))
            .When(Retract(Ann)).Then(VoteRetracted(Ann), Reopened(), BecameReady())
            .Open().Ready!.Grounds.By.ShouldBe([Bob.Self, Carl.Self]);

    [Fact]
    public void Exemption_needs_a_visible_request_at_its_current_version_that_can_still_run() => Given(During(Incident), Requested())
        .When(Hotfix with { Caller = Stranger }).ThenRefused(RefusalCode.NotFound)
        .When(Hotfix with { IfMatch = [9] }).ThenRefused(RefusalCode.VersionMismatch)
        .When(Cancelled()).When(Hotfix).ThenRefused(RefusalCode.AlreadyDecided);

    [Fact]
    public void Retried_exemption_does_not_cover_a_later_freeze()
    {
        var exempt = Hotfix with { Key = Key("hotfix") };

        Given(During(Incident), Requested(), Done(exempt), During(Incident, Holiday)).When(exempt).ThenUnchanged();
    }

    [Fact]
    public void Decision_uses_the_attached_freezes_unless_it_is_given_newer_ones()
    {
        var frozen = Given(Requested()).Open().Under(new FreezeSet(1, [Incident]));

        Decider.Decide(Id, frozen, Approve(Ann), Start).After!.Ready.ShouldNotBeNull().Hold.Ready.ShouldBeTrue();
        Decider.Decide(Id, frozen, Approve(Ann), Start, freezes: FreezeSet.None).After.ShouldBeOfType<Approval.Decided>();
        frozen.Under(FreezeSet.None).HoldAt(Start).ShouldBeNull();
    }

    [Fact]
    public void Later_freeze_does_not_extend_the_commit_limit_of_a_sign_in()
    {
        var voter = Ann with { SignIn = new SignInProof(SignInMethod.Password, Start) };

        Given(During(Holiday with { From = Start.AddMinutes(9) }), Requested(Request() with { MaxSignInAgeMs = 60_000 }), Approved(voter))
            .Last!.NotAfter.ShouldBe(Start.AddMilliseconds(60_001));
    }
}
