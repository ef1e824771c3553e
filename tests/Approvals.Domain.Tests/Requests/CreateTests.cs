using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Requests;

public sealed class CreateTests
{
    private static readonly Condition Staging = new() { Path = "/environment", Op = "eq", Value = new RawJson("\"staging\"") };

    [Fact]
    public void Create_starts_with_version_one()
    {
        var pending = Given().When(Create(Request())).Then(Opened()).Open();
        pending.ShouldSatisfyAllConditions(
            () => pending.Version.ShouldBe(1), () => pending.Revision.ShouldBe(1), () => pending.Stage.ShouldBe(0),
            () => pending.CreatedAt.ShouldBe(Start), () => pending.UpdatedAt.ShouldBe(Start), () => pending.Deadline.ShouldBe(Start.AddHours(1)),
            () => pending.Id.ShouldBe(Id), () => pending.HeadHash.ShouldBeEmpty());
    }

    [Fact]
    public void Create_without_the_role_requester_is_forbidden() => Given().When(Create(Request(), by: Ann)).ThenRefused(RefusalCode.Forbidden);

    [Fact]
    public void Repeated_create_changes_nothing() => Given(Requested()).When(Create(Request())).ThenUnchanged();

    [Fact]
    public void Create_below_the_minimum_policy_is_refused() =>
        Given().When(Create(Request(), new MinimumPolicy([new MinimumPolicyRule { MinApprovers = 2 }]))).ThenRefused(RefusalCode.PolicyViolation);

    [Fact]
    public void Create_that_just_meets_the_minimum_policy_is_accepted() =>
        Given().When(Create(Request(quorum: 2), new MinimumPolicy([new MinimumPolicyRule { MinApprovers = 2 }]))).Then(Opened());

    [Fact]
    public void Auto_approval_condition_that_holds_approves_at_once()
    {
        var scenario = Given().When(Create(Request() with { AutoApprove = Staging, Context = new RawJson("""{"environment":"staging"}""") }))
            .Then(Opened(), Decided(Outcome.Approved, Cause.Auto));
        var result = ((ApprovalEvent.Requested)scenario.Journal[0].Event).AutoApproval.ShouldNotBeNull().Findings.Single();
        result.ShouldBe(new ConditionResult("/environment", "eq", new RawJson("\"staging\""), new RawJson("\"staging\"")) { Held = true });
        scenario.Decision().Decision.By.ShouldBeEmpty();
        scenario.Journal[1].Actor.ShouldBeNull();
    }

    [Fact]
    public void Auto_approval_condition_that_does_not_hold_is_recorded_and_the_approval_is_pending() =>
        Given().When(Create(Request() with { AutoApprove = Staging })).Then(Opened())
            .ThenResult(result => ((ApprovalEvent.Requested)result.Events[0].Event).AutoApproval.ShouldNotBeNull().Held.ShouldBeFalse());

    [Fact]
    public void Create_without_an_auto_approval_condition_records_no_condition_result() =>
        Given().When(Create(Request())).ThenResult(result => ((ApprovalEvent.Requested)result.Events[0].Event).AutoApproval.ShouldBeNull());

    [Fact]
    public void Create_is_recorded_with_its_caller()
    {
        var recorded = Given().When(Create(Request(), by: Rita with { Channel = Channel.Web, Address = "192.0.2.1" })).Journal.Single();
        (recorded.Actor, recorded.Channel, recorded.Address, recorded.At).ShouldBe((Rita.Self, Channel.Web, "192.0.2.1", Start));
    }
}
