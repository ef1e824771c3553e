using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Policy;

public sealed class MinimumPolicyTests
{
    private static readonly ApprovalRequest ProductionRequest = Request(quorum: 2) with { WorkflowId = "production-deployment" };

    private static string? Violation(MinimumPolicyRule rule, ApprovalRequest? request = null) => new MinimumPolicy([rule]).Violation(request ?? ProductionRequest);

    [Fact]
    public void Every_request_is_accepted_without_a_minimum_policy() => MinimumPolicy.None.Violation(ProductionRequest with { AllowSelfApproval = true }).ShouldBeNull();

    [Theory]
    [InlineData("production-*", true)]
    [InlineData("*", true)]
    [InlineData("production-deployment", true)]
    [InlineData("staging-*", false)]
    public void Rule_applies_to_the_workflows_that_match_its_pattern(string pattern, bool covered) =>
        (Violation(new MinimumPolicyRule { WorkflowId = pattern, MinApprovers = 3 }) is not null).ShouldBe(covered);

    [Fact]
    public void Rule_applies_however_an_accented_letter_is_encoded() =>
        Violation(new MinimumPolicyRule { WorkflowId = "d\u00e9ploy*", MinApprovers = 3 }, ProductionRequest with { WorkflowId = "de\u0301ployer" }).ShouldNotBeNull();

    [Fact]
    public void Only_the_pattern_star_applies_to_a_request_without_a_workflow()
    {
        Violation(new MinimumPolicyRule { MinApprovers = 3 }, Request()).ShouldNotBeNull();
        Violation(new MinimumPolicyRule { WorkflowId = "p*", MinApprovers = 3 }, Request()).ShouldBeNull();
    }

    [Theory]
    [InlineData(1, true)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public void Request_needs_the_minimum_number_of_approvers(int least, bool enough) => (Violation(new MinimumPolicyRule { MinApprovers = least }) is null).ShouldBe(enough);

    [Fact]
    public void Violation_names_the_minimum_number_and_the_approvers()
    {
        Violation(new MinimumPolicyRule { MinApprovers = 3 }).ShouldBe("The minimum policy for this workflow requires at least 3 approval(s).");
        Violation(new MinimumPolicyRule { MinApprovers = 1, Approvers = [Security, Legal] })
            .ShouldBe("The minimum policy for this workflow requires at least 1 approval(s) from group:security, group:legal.");
    }

    [Fact]
    public void Approvers_of_all_rules_and_stages_are_added() =>
        Violation(new MinimumPolicyRule { MinApprovers = 4 }, Request(stages: [StageOf(OneOf(Security), OneOf(Legal)), StageOf(TwoOf(Ann.Self, Bob.Self))])).ShouldBeNull();

    [Fact]
    public void Only_rules_that_nobody_but_the_named_approvers_can_meet_count()
    {
        var rule = new MinimumPolicyRule { MinApprovers = 1, Approvers = [Security, Ann.Self] };
        Violation(rule, Request(from: [Security])).ShouldBeNull();
        Violation(rule, Request(from: [Security, Ann.Self])).ShouldBeNull();
        Violation(rule, Request(from: [Security, Bob.Self])).ShouldNotBeNull();
        Violation(rule, Request(from: [])).ShouldNotBeNull();
        Violation(rule with { MinApprovers = 2 }, Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Ann.Self))])).ShouldBeNull();
        Violation(rule with { MinApprovers = 2 }, Request(stages: [StageOf(OneOf(Security)), StageOf(OneOf(Bob.Self))])).ShouldNotBeNull();
    }

    [Fact]
    public void No_rule_counts_if_an_escalation_adds_another_approver()
    {
        var rule = new MinimumPolicyRule { MinApprovers = 1, Approvers = [Security, Legal] };
        Violation(rule, Request(from: [Security], escalation: [Level(null, Legal)])).ShouldBeNull();
        Violation(rule, Request(from: [Security], escalation: [Level(null, Legal), Level(null, Legal, Dora.Self)])).ShouldNotBeNull();
    }

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void Self_approval_may_be_forbidden(bool allowed, bool accepted) =>
        (Violation(new MinimumPolicyRule { AllowSelfApproval = allowed }, ProductionRequest with { AllowSelfApproval = true }) is null).ShouldBe(accepted);

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void Auto_approval_may_be_forbidden(bool allowed, bool accepted) =>
        (Violation(new MinimumPolicyRule { AllowAutoApprove = allowed }, ProductionRequest with { AutoApprove = new Condition { Path = "/a", Op = "exists" } }) is null).ShouldBe(accepted);

    [Theory]
    [InlineData(false, false)]
    [InlineData(true, true)]
    public void Approval_by_timeout_may_be_forbidden(bool allowed, bool accepted) =>
        (Violation(new MinimumPolicyRule { AllowTimeoutApprove = allowed }, ProductionRequest with { TimeoutAction = TimeoutAction.Approve }) is null).ShouldBe(accepted);

    [Fact]
    public void Approval_by_timeout_is_accepted_if_there_is_no_timeout() =>
        Violation(new MinimumPolicyRule(), ProductionRequest with { TimeoutAction = TimeoutAction.Approve, TimeoutMs = null }).ShouldBeNull();

    [Theory]
    [InlineData(3_600_000L, true)]
    [InlineData(3_600_001L, false)]
    public void Timeout_below_the_minimum_is_refused(long least, bool accepted)
    {
        var violation = Violation(new MinimumPolicyRule { MinTimeoutMs = least });
        (violation is null).ShouldBe(accepted);
        if (!accepted)
            violation.ShouldBe("The minimum policy for this workflow requires a timeout of at least 3600001 ms.");
    }

    [Theory]
    [InlineData(null, 1, true)]
    [InlineData(null, 2, true)]
    [InlineData(null, 3, false)]
    [InlineData(null, 500, false)]
    [InlineData(1, 1, true)]
    [InlineData(1, 2, false)]
    [InlineData(9, 3, false)]
    public void Required_rejections_may_not_exceed_the_required_approvals_or_the_configured_maximum(int? most, int asked, bool accepted) =>
        (Violation(new MinimumPolicyRule { MaxRejections = most }, ProductionRequest with { RequireMinRejections = asked }) is null).ShouldBe(accepted);

    [Theory]
    [InlineData(4, true)]
    [InlineData(5, false)]
    public void Required_rejections_are_compared_with_the_approvals_of_all_rules_and_stages(int asked, bool accepted)
    {
        var request = Request(stages: [StageOf(OneOf(Security), OneOf(Legal)), StageOf(TwoOf(Ann.Self, Bob.Self))], rejections: asked);
        (Violation(new MinimumPolicyRule(), request) is null).ShouldBe(accepted);
    }

    [Fact]
    public void Request_without_a_timeout_meets_every_minimum_timeout() => Violation(new MinimumPolicyRule { MinTimeoutMs = long.MaxValue }, ProductionRequest with { TimeoutMs = null }).ShouldBeNull();

    [Fact]
    public void Every_rule_that_applies_to_the_workflow_must_be_met() =>
        new MinimumPolicy([new MinimumPolicyRule(), new MinimumPolicyRule { WorkflowId = "production-*", MinApprovers = 3 }]).Violation(ProductionRequest).ShouldNotBeNull();

    [Theory]
    [InlineData("*", "", true)]
    [InlineData("", "", true)]
    [InlineData("", "a", false)]
    [InlineData("a*c", "abc", true)]
    [InlineData("a*c", "ac", true)]
    [InlineData("a*a", "a", false)]
    [InlineData("a*b*c", "a-b-b-c", true)]
    [InlineData("a*b*c", "a-c", false)]
    [InlineData("ab*bc", "abc", false)]
    [InlineData("*b*", "abc", true)]
    [InlineData("*d*", "abc", false)]
    [InlineData("a**c", "abc", true)]
    [InlineData("a*", "b", false)]
    [InlineData("*c", "cd", false)]
    [InlineData("A*", "abc", false)]
    [InlineData("*ab*ab", "abab", true)]
    [InlineData("*ab*ab", "xab", false)]
    public void Wildcard_star_matches_any_sequence_of_characters(string pattern, string text, bool matches) => Wildcard.Matches(pattern, text).ShouldBe(matches);
}
