using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Domain.Tests.Requests;

namespace Approvals.Domain.Tests.Routing;

public sealed class SkippedStageTests
{
    private static readonly Condition IsLarge = new() { Path = "/amount", Op = "gt", Value = new RawJson("10") };

    private static readonly CreateApprovalRequest Draft = new()
    {
        Title = "Refund",
        Context = new RawJson("""{"amount":50}"""),
        Stages =
        [
            new StageSpec("Small", [new RuleSpec(["user:dora"], 1)]) { When = new Condition { Not = IsLarge } },
            new StageSpec(null, [new RuleSpec(["user:ann"], 1)]),
            new StageSpec("CFO", [new RuleSpec(["user:bob"], 1)]) { When = IsLarge },
        ],
        TimeoutMs = TimeoutSpec.After(3_600_000),
        TimeoutAction = "approve",
        Escalation = [new EscalationSpec(600_000, ["user:carl"])],
    };

    [Theory]
    [InlineData(SkipCause.AutoApprove, 2, "an auto-approval rule approved the request")]
    [InlineData(SkipCause.AutoReject, 2, "an auto-rejection rule rejected the request")]
    [InlineData(SkipCause.Allowance, 2, "an allowance covered the request")]
    [InlineData(SkipCause.Timeout, 1, "nobody objected before the deadline")]
    [InlineData(SkipCause.Override, 1, "an operator overrode the vote")]
    [InlineData(SkipCause.Escalation, 1, "an escalation target voted in place of the stage's approvers")]
    public void Request_says_that_a_stage_was_skipped_and_why(SkipCause cause, int count, string reason)
    {
        var view = ApprovalView.Of(SkippedBy(cause).Decision(), Start);

        view.SkippedStages.ShouldNotBeNull().Count.ShouldBe(count);
        view.SkippedStages[^1].ShouldBe(new SkippedStageView(2, "CFO", cause, $"CFO approval was skipped because {reason}."));
        view.Routing![1].Explanation
            .ShouldBe($"CFO approval was skipped because {reason}. The stage applied because amount (50) is over 10.");
    }

    [Fact]
    public void Target_who_approves_one_rule_and_takes_the_place_of_another_skips_the_stage()
    {
        var both = new StageSpec("Review", [new RuleSpec(["user:ann", "user:carl"], 1), new RuleSpec(["user:bob"], 1)]);

        var approved = Given(Asked(Draft with { Stages = [both] }), Minutes(10), Approved(Ann), Approved(Carl)).Decision();

        SkippedStageView.Of(approved).ShouldNotBeNull().ShouldHaveSingleItem().Cause.ShouldBe(SkipCause.Escalation);
    }

    [Fact]
    public void Routing_of_a_request_that_was_not_created_reports_an_automatic_decision() =>
        StageRoutingView.Of(CreateRequests.Accepted(Draft with { AutoApprove = IsLarge }))![1].Explanation.ShouldContain("was skipped");

    [Fact]
    public void Stage_without_a_name_has_its_number_in_the_policy() =>
        SkippedStageView.Of(SkippedBy(SkipCause.AutoApprove).Decision())![0].Explanation.ShouldStartWith("Approval in policy stage 2 was");

    [Fact]
    public void Votes_cancellations_and_plain_lists_of_approvers_report_no_skipped_stage()
    {
        Scenario[] scenarios =
        [
            Given(Asked(Draft), Approved(Ann)),
            Given(Asked(Draft), Minutes(10), Approved(Ann), Approved(Bob)),
            Given(Asked(Draft), Rejected(Ann)),
            Given(Asked(Draft), Cancelled()),
            Given(Requested(), Overridden(Outcome.Approved)),
        ];

        scenarios.ShouldAllBe(scenario => SkippedStageView.Of(scenario.Approval!) == null);
    }

    private static PastStep Asked(CreateApprovalRequest draft) => Requested(CreateRequests.Accepted(draft));

    private static Scenario SkippedBy(SkipCause cause) => cause switch
    {
        SkipCause.AutoApprove => Given(Asked(Draft with { AutoApprove = IsLarge })),
        SkipCause.AutoReject => Given(Asked(Draft with { AutoReject = [new AutoRejectSpec(IsLarge, "Too large")] })),
        SkipCause.Allowance => Given(Done(Create(CreateRequests.Accepted(Draft)) with { Allowance = new(Guid.Empty, [Ann.Self]) })),
        SkipCause.Timeout => Given(Asked(Draft), Approved(Ann), Minutes(60), Done(RunDueTimers())),
        SkipCause.Override => Given(Asked(Draft), Approved(Ann), Overridden(Outcome.Approved)),
        _ => Given(Asked(Draft), Approved(Ann), Minutes(10), Approved(Carl)),
    };
}
