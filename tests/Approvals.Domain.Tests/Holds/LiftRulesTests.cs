using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using static Approvals.Domain.Tests.Holds.HoldSteps;

namespace Approvals.Domain.Tests.Holds;

public sealed class LiftRulesTests
{
    private static readonly RawJson ToolCall = new("""{"toolCall":{"name":"Bash"}}""");
    private static readonly ApprovalRequest AskedCall = Request() with { Context = ToolCall };
    private static readonly ApprovalRequest AutomaticCall = SelfApproving with { Context = ToolCall };

    [Fact]
    public void Tool_call_that_was_approved_at_creation_has_finished()
    {
        IsReleased(Given(Requested(AutomaticCall), During(Incident))).ShouldBeFalse();
        IsReleased(Given(Done(Create(AskedCall) with { Allowance = Granted }), During(Incident))).ShouldBeFalse();
    }

    [Fact]
    public void Tool_call_that_had_to_wait_can_still_start()
    {
        IsReleased(Given(Requested(AskedCall), Approved(Ann), During(Incident))).ShouldBeTrue();
        IsReleased(Given(During(Incident), Requested(AutomaticCall))).ShouldBeTrue();
    }

    [Fact]
    public void Other_automatic_approval_can_still_start() => IsReleased(Given(Requested(SelfApproving), During(Incident))).ShouldBeTrue();

    [Theory]
    [InlineData(Cause.Auto, true)]
    [InlineData(Cause.Allowance, true)]
    [InlineData(Cause.Votes, false)]
    [InlineData(Cause.Timeout, false)]
    public void Ready_request_is_automatic_if_its_approval_will_be(Cause cause, bool expected) =>
        LiftRules.IsAutomatic(ReadyBy(cause).Approval!).ShouldBe(expected);

    private static bool IsReleased(Scenario scenario) =>
        LiftRules.IsReleased(scenario.Approval!, scenario.Facts, Incident.Id, scenario.Now);
}
