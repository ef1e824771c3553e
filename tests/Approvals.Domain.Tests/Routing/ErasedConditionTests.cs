using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;
using Approvals.Domain.Routing;
using Approvals.Domain.Tests.Requests;

namespace Approvals.Domain.Tests.Routing;

/// <summary>An erased automatic approval keeps no copy of the conditions that its policy's history has.</summary>
public sealed class ErasedConditionTests
{
    private const string Pointer = "/amount";

    private static readonly Condition IsLarge = new() { Path = Pointer, Op = "gt", Value = new RawJson("10") };
    private static readonly Condition IsSmall = new() { Not = IsLarge };
    private static readonly PolicyReference Refunds = new("refunds", 3);

    [Fact]
    public void Automatic_approval_loses_the_conditions_of_its_named_policy()
    {
        var erased = AfterErasure(Requested(Refund(autoApprove: IsLarge) with { Policy = Refunds }));

        ApprovalText.Of(erased).ShouldNotContain(Pointer);
        erased.Request.Policy.ShouldBe(Refunds);
    }

    [Fact]
    public void Approval_under_an_allowance_loses_them_too()
    {
        var create = Create(Refund(autoApprove: IsSmall) with { Policy = Refunds }) with { Allowance = new(Guid.Empty, [Ann.Self]) };

        ApprovalText.Of(AfterErasure(Done(create))).ShouldNotContain(Pointer);
    }

    [Fact]
    public void Stages_are_explained_as_they_are_with_the_conditions()
    {
        var request = Refund(autoApprove: IsLarge);
        var whole = AfterErasure(Requested(request));

        var shortened = AfterErasure(Requested(request with { Policy = Refunds }));

        StageRoutingView.Of(shortened).ShouldNotBeNull().ShouldBe(StageRoutingView.Of(whole));
        SkippedStageView.Of(shortened).ShouldNotBeNull().ShouldBe(SkippedStageView.Of(whole));
    }

    [Fact]
    public void Request_without_a_named_policy_keeps_the_only_record_of_its_conditions() =>
        AfterErasure(Requested(Refund(autoApprove: IsLarge))).Request.AutoApprove.ShouldBe(IsLarge);

    [Fact]
    public void Request_that_people_approved_keeps_its_conditions() =>
        AfterErasure(Requested(Refund(autoApprove: IsSmall) with { Policy = Refunds }), Approved(Ann))
            .Request.AutoApprove.ShouldBe(IsSmall);

    private static Approval.Decided AfterErasure(params PastStep[] steps) => Given([.. steps, Done(Erase(Some.Operator))]).Decision();

    private static ApprovalRequest Refund(Condition autoApprove) => CreateRequests.Accepted(new CreateApprovalRequest
    {
        Title = "Refund",
        Context = new RawJson("""{"amount":50}"""),
        AutoApprove = autoApprove,
        AutoReject = [new AutoRejectSpec(IsSmall, "Too small")],
        Stages =
        [
            new StageSpec("Small", [new RuleSpec(["user:dora"], 1)]) { When = IsSmall },
            new StageSpec("Team", [new RuleSpec(["user:ann"], 1)]),
        ],
    });
}
