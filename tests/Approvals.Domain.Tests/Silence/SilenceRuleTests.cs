using Approvals.Domain.OutOfOffice;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using static Approvals.Domain.Tests.Silence.SilenceSteps;

namespace Approvals.Domain.Tests.Silence;

/// <summary>Which silent approvers count for one stage, and what else prevents an approval by timeout.</summary>
public sealed class SilenceRuleTests
{
    private static readonly ApprovalRequest AskAnn = Consent(StageOf(OneOf(Ann.Self)));
    private static readonly ApprovalRequest AskSecurity = Consent(StageOf(OneOf(Security)));
    private static readonly PolicyReference Policy = new("deploy", 1);
    private static readonly DateTimeOffset Deadline = Start.AddHours(1);

    [Fact]
    public void Group_without_members_rejects_as_the_forecast_said()
    {
        var scenario = Given(Requested(AskSecurity), Knowing(Present(Ann.In(Principal.Group("renamed")))));
        Forecast(scenario).Explanation
            .ShouldBe("too few approvers are able to vote near the deadline (1 missing from group:security)");
        TimeOut(scenario).Then(RejectedByTimeout).Decision().Decision.Reason.ShouldBe(
            "The timeout did not approve this request, because too few approvers were able to vote near the deadline "
            + "(1 missing from group:security).");
    }

    [Fact]
    public void Reason_names_three_groups_and_no_person()
    {
        var names = "abcd".Select(letter => Principal.Group(letter.ToString())).Prepend(Ann.Self);
        var scenario = Given(Requested(Consent(StageOf(OneOf(Bob.Self, Legal), TwoOf([.. names])))), Knowing(Present(Bob)));
        Forecast(scenario).Reason.ShouldEndWith("(2 missing from group:a, group:b, group:c and other groups).");
    }

    [Fact]
    public void One_rejection_prevents_the_approval_even_if_two_are_needed_to_reject()
    {
        var request = AskSecurity with { RequireMinRejections = 2 };
        var scenario = Given(Requested(request), Knowing(Present(Ann.In(Security), Bob.In(Security))), Rejected(Ann.In(Security)));
        ShouldTimeOutWith(scenario, SilenceObstacle.Rejection);
    }

    [Fact]
    public void Retracted_rejection_does_not_prevent_the_approval()
    {
        var member = Ann.In(Security);
        ShouldTimeOutWith(Given(Requested(AskSecurity with { RequireMinRejections = 2 }), Rejected(member), Retracted(member)), null);
    }

    [Fact]
    public void Away_approver_whose_delegate_is_the_requester_does_not_count()
    {
        var away = new OutOfOfficePeriod(Start, Start.AddDays(1), Rita.Self.Text);
        var created = Decider.Decide(Id, null, Create(AskAnn), Start);
        var approval = OutOfOfficeDelegation.Delegate(Id, created, Start, name => name == Ann.Self ? Rita.Self : null).After!;
        var evidence = Present(Ann, Rita) with { Absences = For(Ann.Self, away) };
        SilenceRule.Evaluate(approval, evidence, Deadline).Obstacle.ShouldBe(SilenceObstacle.TooFewApprovers);
    }

    [Theory]
    [InlineData(-600_000, -60_000, true)]
    [InlineData(-600_000, -59_999, false)]
    [InlineData(-30_000, -20_000, false)]
    [InlineData(0, 600_000, false)]
    [InlineData(1, 600_000, true)]
    public void Absence_matters_only_if_it_overlaps_the_final_period(int fromMs, int toMs, bool passes)
    {
        var away = new OutOfOfficePeriod(Deadline.AddMilliseconds(fromMs), Deadline.AddMilliseconds(toMs), Bob.Self.Text);
        ShouldPassIf(passes, Given(Requested(AskAnn), Knowing(Present(Ann) with { Absences = For(Ann.Self, away) })));
    }

    [Theory]
    [InlineData(60_000, true)]
    [InlineData(59_999, false)]
    [InlineData(1_000, false)]
    public void Delegate_counts_only_with_the_vote_throughout_the_final_period(int beforeDeadlineMs, bool passes) =>
        ShouldPassIf(passes, Given(Requested(AskAnn), Milliseconds(3_600_000 - beforeDeadlineMs), DelegatedTo(Ann, Bob)));

    [Theory]
    [InlineData(60_000, true)]
    [InlineData(59_999, false)]
    public void Delegator_counts_only_after_revoking_before_the_final_period(int beforeDeadlineMs, bool passes) => ShouldPassIf(
        passes, Given(Requested(AskAnn), DelegatedTo(Ann, Bob), Milliseconds(3_600_000 - beforeDeadlineMs), RevokedDelegation(Ann)));

    [Fact]
    public void Delegator_does_not_count_in_place_of_a_missing_delegate() =>
        ShouldPassIf(false, Given(Requested(AskAnn), Knowing(Present(Ann)), DelegatedTo(Ann, Bob)));

    [Theory]
    [InlineData("user:ann", 60_000, true)]
    [InlineData("user:ann", 59_999, false)]
    [InlineData("group:security", 60_000, true)]
    [InlineData("group:security", 59_999, false)]
    [InlineData("group:legal", 1_000, true)]
    public void Access_must_not_change_during_the_final_period(string changed, int beforeDeadlineMs, bool passes)
    {
        var changes = For(Principal.Parse(changed), Deadline.AddMilliseconds(-beforeDeadlineMs));
        ShouldPassIf(passes, Given(Requested(AskSecurity), Knowing(Present(Ann.In(Security, Legal)) with { Changes = changes })));
    }

    [Fact]
    public void Requester_and_people_without_the_approver_role_do_not_count() =>
        ShouldPassIf(false, Given(Requested(AskSecurity), Knowing(Present(Rita.In(Security), Auditor.In(Security)))));

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Service_counts_for_a_group_only_without_a_named_policy(bool hasPolicy, bool passes)
    {
        var bot = new Caller(Principal.Service("bot"), [Security], Roles.Approver);
        ShouldPassIf(passes, Given(Requested(AskSecurity with { Policy = hasPolicy ? Policy : null }), Knowing(Present(bot))));
    }

    [Fact]
    public void Votes_and_silence_complete_a_stage_together_but_a_voter_is_not_also_silent()
    {
        var request = Consent(StageOf(TwoOf(Ann.Self, Bob.Self)));
        ShouldPassIf(true, Given(Requested(request), Knowing(Present(Bob)), Approved(Ann)));
        ShouldPassIf(false, Given(Requested(request), Knowing(Present(Ann)), Approved(Ann)));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void One_silent_person_meets_two_rules_only_if_the_stage_shares_votes(bool sharesVotes)
    {
        var stage = StageOf(OneOf(Security), OneOf(Legal)) with { ShareVotes = sharesVotes };
        ShouldPassIf(sharesVotes, Given(Requested(Consent(stage)), Knowing(Present(Ann.In(Security, Legal)))));
    }

    [Fact]
    public void Silence_must_complete_one_whole_alternative()
    {
        var request = Consent(StageOf().WithSets([[TwoOf(Security)], [OneOf(Legal), OneOf(Dora.Self)]]));
        ShouldPassIf(true, Given(Requested(request), Knowing(Present(Bob.In(Legal), Dora))));
        ShouldPassIf(false, Given(Requested(request), Knowing(Present(Ann.In(Security), Bob.In(Legal)))));
    }

    [Theory]
    [InlineData(60_000, true)]
    [InlineData(59_999, false)]
    public void Escalation_target_counts_only_if_it_joins_before_the_final_period(int beforeDeadlineMs, bool passes)
    {
        var request = AskAnn with { Escalation = [new EscalationLevel(3_600_000 - beforeDeadlineMs, [Bob.Self])] };
        var scenario = Given(Requested(request), Knowing(Present(Bob)));
        Forecast(scenario).Passes.ShouldBe(passes);
        scenario.When(Minutes(59.99)).When(RunDueTimers()).Open().EscalationLevel.ShouldBe(1);
        ShouldPassIf(passes, scenario);
    }

    [Theory]
    [InlineData(60_000, null)]
    [InlineData(59_999, SilenceObstacle.Outage)]
    public void Server_must_be_available_throughout_the_final_period(int beforeDeadlineMs, SilenceObstacle? obstacle)
    {
        var evidence = Present(Ann) with { AvailableSince = Deadline.AddMilliseconds(-beforeDeadlineMs) };
        ShouldTimeOutWith(Given(Requested(AskAnn), Knowing(evidence)), obstacle);
    }

    [Fact]
    public void Final_period_lasts_until_a_late_timeout_is_processed()
    {
        var away = new OutOfOfficePeriod(Deadline.AddMinutes(5), Deadline.AddMinutes(6), Bob.Self.Text);
        Given(Requested(AskAnn), Knowing(Present(Ann)), Minutes(70)).When(RunDueTimers()).Then(ApprovedByTimeout);
        Given(Requested(AskAnn), Knowing(Present(Ann) with { Absences = For(Ann.Self, away) }), Minutes(70))
            .When(RunDueTimers()).Then(RejectedByTimeout);
    }

    [Fact]
    public void Restore_that_may_have_lost_a_vote_prevents_the_approval() =>
        ShouldTimeOutWith(Given(Requested(AskAnn), Knowing(Present(Ann) with { MayHaveLostVotes = true })), SilenceObstacle.Restore);

    [Fact]
    public void Timeout_without_evidence_rejects()
    {
        var pending = Given(Requested(AskAnn)).Approval;
        var decided = Decider.Decide(Id, pending, RunDueTimers(), Deadline).After.ShouldBeOfType<Approval.Decided>();
        decided.Decision.Outcome.ShouldBe(Outcome.Rejected);
        decided.Decision.Reason.ShouldEndWith("the server could not check who was able to vote.");
    }

    [Theory]
    [InlineData("user:ann", true, false, true)]
    [InlineData("group:security", true, false, true)]
    [InlineData(null, true, false, true)]
    [InlineData("user:ann", false, false, false)]
    [InlineData(null, false, false, false)]
    [InlineData("user:ann", true, true, false)]
    [InlineData("group:security", true, true, false)]
    [InlineData(null, true, true, false)]
    public void Unlisted_people_count_only_with_open_sign_in_and_without_a_policy(string? name, bool isOpen, bool hasPolicy, bool passes)
    {
        Principal[] names = name is null ? [] : [Principal.Parse(name)];
        var request = Consent(StageOf(OneOf(names))) with { TimeoutMs = 2_000, Policy = hasPolicy ? Policy : null };
        ShouldPassIf(passes, Given(Requested(request), Knowing(Present() with { HasOpenSignIn = isOpen, NeverKnown = names })));
    }

    [Fact]
    public void Shared_destination_stands_for_all_members_of_its_group_only()
    {
        var evidence = Present() with { ReachedGroups = [Security] };
        ShouldPassIf(true, Given(Requested(Consent(StageOf(TwoOf(Security))) with { Policy = Policy }), Knowing(evidence)));
        ShouldPassIf(false, Given(Requested(Consent(StageOf(OneOf(Security), OneOf(Legal)))), Knowing(evidence)));
    }

    private static Dictionary<Principal, T> For<T>(Principal name, T value) => new() { [name] = value };

    private static void ShouldPassIf(bool passes, Scenario scenario) =>
        ShouldTimeOutWith(scenario, passes ? null : SilenceObstacle.TooFewApprovers);
}
