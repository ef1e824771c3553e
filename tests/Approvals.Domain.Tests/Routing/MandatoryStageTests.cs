using Approvals.Domain.Allowances;
using Approvals.Domain.Conditions;
using Approvals.Domain.Inbox;
using Approvals.Domain.Json;
using Approvals.Domain.NamedPolicies;
using Approvals.Domain.Notifications;
using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Receipts;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Domain.Stages;
using Approvals.Domain.Tests.NamedPolicies;

namespace Approvals.Domain.Tests.Routing;

public sealed class MandatoryStageTests
{
    private static readonly Stage Team = new("Team", [OneOf(Ann.Self)]);
    private static readonly Stage Compliance = new("Compliance", [OneOf(Bob.Self)]) { IsMandatory = true };
    private static readonly EscalationLevel[] ToCarl = [Level(10, Carl.Self)];

    [Theory]
    [InlineData("KP", true, false)]
    [InlineData("KP", false, true)]
    [InlineData("DE", true, true)]
    public void Auto_approval_does_not_apply_if_a_mandatory_stage_does(string country, bool isMandatory, bool isApproved)
    {
        var policy = PolicyWith(isMandatory) with { AutoApprove = new Condition { Path = "/amount", Op = "lt", Value = new("100") } };

        (AutomaticDecision.Of(Admit(policy, country))?.Outcome).ShouldBe(isApproved ? Outcome.Approved : null);
    }

    [Fact]
    public void Request_with_a_mandatory_stage_neither_matches_nor_grants_an_allowance()
    {
        var policy = PolicyWith(isMandatory: true) with { Allowance = new AllowanceSpec(["/amount"], 5, 60_000) };
        var grant = new AllowanceGrant(5, 60_000);
        CoveredCall.Of(Admit(policy, "DE")).ShouldNotBeNull();
        CoveredCall.Of(Admit(policy, "KP")).ShouldBeNull();

        var approved = Given(Requested(Admit(policy, "KP")))
            .When(Done(Approve(Ann) with { Allowance = grant }, Approve(Bob) with { Allowance = grant }))
            .Decision();

        approved.Allowance.ShouldBeNull();
        AllowanceView.Of(approved).ShouldBeNull();
    }

    [Fact]
    public void Timeout_approves_only_after_the_mandatory_stages_are_complete()
    {
        var mandatoryLast = Request(stages: [Team, Compliance], timeoutAction: TimeoutAction.Approve);
        var mandatoryFirst = mandatoryLast with { Stages = [Compliance, Team] };

        Given(Requested(mandatoryLast), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));
        Given(Requested(mandatoryFirst), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Rejected, Cause.Timeout));
        Given(Requested(mandatoryFirst), Approved(Bob), Minutes(60)).When(RunDueTimers()).Then(Decided(Outcome.Approved, Cause.Timeout));
        ApprovalView.Of(Given(Requested(mandatoryLast)).Open(), Start).TimeoutAction.ShouldBe(TimeoutAction.Reject);
    }

    [Theory]
    [InlineData(10, EscalationTrigger.Schedule)]
    [InlineData(null, EscalationTrigger.Timeout)]
    public void Escalation_only_reminds_the_approvers_of_an_open_mandatory_stage(int? afterMinutes, EscalationTrigger trigger)
    {
        var escalation = Level(afterMinutes, Carl.Self);
        var request = Request(stages: [Team, Compliance], escalation: [escalation], timeoutAction: TimeoutAction.Escalate);
        var scenario = Given(Requested(request), Approved(Ann), Minutes(afterMinutes ?? 60));

        var escalated = scenario.When(RunDueTimers()).Then(Escalated(1, trigger)).Open();

        NotificationRules.For(escalated, scenario.Journal[^1]).Select(notification => (notification.Kind, notification.Recipient))
            .ShouldBe([(NotificationKind.Reminder, Bob.Self.Text)]);
        InboxRow.Of(escalated).ShouldNotContain(row => row.Principal == Carl.Self.Text);
        QuorumProgress.Of(escalated).WaitingOn.ShouldBe([Bob.Self]);
        ApprovalSnapshot.Of(escalated).Restore(Id, request).Joined.ShouldBeEmpty();
        scenario.When(Approve(Carl)).ThenRefused(RefusalCode.NotFound);
        scenario.When(Approve(Bob)).Then(VoteCast(Bob), Decided(Outcome.Approved)).Decision().Joined.ShouldBeEmpty();
    }

    [Fact]
    public void Target_of_an_earlier_escalation_cannot_vote_in_a_mandatory_stage() =>
        Given(Requested(Request(stages: [Team, Compliance], escalation: ToCarl)), Minutes(10), Approved(Ann))
            .ThenState(approval => InboxRow.IsOpenFor(approval, Carl.Self.Text).ShouldBeFalse())
            .When(Approve(Carl)).ThenRefused(RefusalCode.StageNotOpen);

    [Fact]
    public void Target_joins_the_ordinary_stage_after_a_mandatory_one() =>
        Given(Requested(Request(stages: [Compliance, Team], escalation: ToCarl)), Minutes(10), Done(RunDueTimers()))
            .When(Approve(Carl)).ThenRefused(RefusalCode.StageNotOpen)
            .When(Approved(Bob))
            .When(Approve(Carl)).Then(VoteCast(Carl), Decided(Outcome.Approved));

    [Fact]
    public void Target_who_approves_one_rule_of_a_mandatory_stage_does_not_count_for_another()
    {
        var both = Compliance with { Rules = [OneOf(Legal), OneOf(Security)] };
        var request = Request(stages: [both, Team], escalation: [Level(10, Legal)]);

        var pending = Given(Requested(request), Minutes(10), Approved(Carl.In(Legal)), Approved(Dora.In(Legal))).Open();

        pending.Stage.ShouldBe(0);
        QuorumProgress.Of(pending).WaitingOn.ShouldBe([Security]);
    }

    [Theory]
    [InlineData("user:carl", 0)]
    [InlineData("user:carl", 10)]
    [InlineData("group:legal", 10)]
    public void Unreachable_mandatory_stage_rejects_the_request_without_an_escalation(string target, int minutes)
    {
        var team = Team with { Rules = [OneOf(Ann.Self, Bob.Self)] };
        var request = Request(stages: [team, Compliance], escalation: [Level(10, Principal.Parse(target)), Level(20, Dora.Self)]);

        Given(Requested(request), Minutes(minutes), Done(RunDueTimers()))
            .When(Approve(Bob)).Then(VoteCast(Bob), StageOpened(1), Decided(Outcome.Rejected, Cause.Unreachable));
    }

    [Fact]
    public void Unreachable_ordinary_stage_still_escalates() =>
        Given(Requested(Request(stages: [Team, Compliance], escalation: ToCarl, rejections: 2)))
            .When(Reject(Ann)).Then(VoteCast(Ann), Escalated(1, EscalationTrigger.Unreachable));

    [Fact]
    public void Escalation_does_not_hide_that_a_mandatory_stage_has_no_voter()
    {
        var pending = Given(Requested(Request(stages: [Team, Compliance], escalation: [Level(10, Legal)]))).Open();
        var known = new KnownVoters([Ann], new HashSet<Principal> { Ann.Self, Bob.Self }, HasEveryApprover: false);

        var shortage = Reachability.ShortageOf(pending, known).ShouldNotBeNull();

        shortage.Unavailable.Select(voter => voter.Name).ShouldBe([Bob.Self]);
        shortage.Groups.ShouldBeEmpty();
    }

    [Fact]
    public void Delegation_replacement_and_override_still_apply()
    {
        var request = Request(stages: [Compliance]);

        Given(Requested(request), DelegatedTo(Bob, Dora)).When(Approve(Dora)).Then(VoteCast(Dora, Bob), Decided(Outcome.Approved));
        Given(Requested(request), Done(new ApprovalCommand.Replace(Operator, Bob.Self, Dora.Self, "Left")))
            .When(Approve(Dora)).Then(VoteCast(Dora, Bob), Decided(Outcome.Approved));
        Given(Requested(request)).When(Override(Operator)).Then(Decided(Outcome.Approved, Cause.Override));
    }

    [Fact]
    public void Minimum_policy_counts_a_mandatory_stage_although_others_join_by_escalation()
    {
        var minimum = new MinimumPolicyRule { Approvers = [Bob.Self] };

        minimum.Violation(Request(stages: [Team, Compliance], escalation: ToCarl)).ShouldBeNull();
        minimum.Violation(Request(stages: [Team, Compliance with { IsMandatory = false }], escalation: ToCarl)).ShouldNotBeNull();
    }

    [Theory]
    [InlineData(true, true, false)]
    [InlineData(true, null, true)]
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    public void Request_cannot_change_whether_a_stage_of_its_policy_is_mandatory(bool inPolicy, bool? inRequest, bool isRefused)
    {
        var policy = PolicyWith(inPolicy);
        var draft = Draft("KP") with { Stages = [policy.Stages![0], policy.Stages[1]! with { Mandatory = inRequest }] };

        var refusal = new PolicySet([policy.Named("refunds")]).Ask(draft).Refusal;

        (refusal?.Errors?.Keys.Single()).ShouldBe(isRefused ? "stages" : null);
    }

    [Fact]
    public void False_is_stored_like_an_omitted_field_and_true_changes_the_policy_hash()
    {
        var ordinary = Admit(PolicyWith(isMandatory: false), "KP");

        PolicyWith(isMandatory: false).Named("refunds").Document.Stages![1]!.Mandatory.ShouldBeNull();
        ApprovalText.Of(Given(Requested(ordinary)).Approval).ShouldNotContain("mandatory");
        PolicyView.Of(Admit(PolicyWith(isMandatory: true), "KP")).Hash().ShouldNotBe(PolicyView.Of(ordinary).Hash());
    }

    private static PolicyDocument PolicyWith(bool isMandatory) => new()
    {
        Stages =
        [
            new StageSpec("Team", [new RuleSpec(["user:ann"], 1)]),
            new StageSpec("Compliance", [new RuleSpec(["user:bob"], 1)])
            {
                When = new Condition { Path = "/country", Op = "eq", Value = new RawJson("\"KP\"") },
                Mandatory = isMandatory,
            },
        ],
    };

    private static CreateApprovalRequest Draft(string country) =>
        new() { Title = "Refund", Policy = "refunds", Context = new RawJson($$"""{"amount":50,"country":"{{country}}"}""") };

    private static ApprovalRequest Admit(PolicyDocument policy, string country) =>
        new PolicySet([policy.Named("refunds")]).Ask(Draft(country), Rita).Request.ShouldNotBeNull();
}
