using Approvals.Domain.Conditions;
using Approvals.Domain.Holds;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Tests.Holds;

/// <summary>Freezes, requests and steps that the tests of holds share.</summary>
internal static class HoldSteps
{
    public static Freeze Incident { get; } =
        new() { Id = Guid.NewGuid(), Reason = "Incident", From = Start, CreatedAt = Start, CreatedBy = Operator.Self };

    public static Freeze Holiday { get; } = Incident with { Id = Guid.NewGuid(), Reason = "Holiday", Until = Start.AddHours(5) };

    public static ApprovalRequest SelfApproving { get; } =
        Request() with { AutoApprove = new Condition { Not = new Condition { Path = "/risk", Op = "exists" } } };

    public static AllowanceReference Granted { get; } = new(Guid.NewGuid(), [Ann.Self]);

    /// <summary>Replaces the current freezes.</summary>
    public static PastStep During(params Freeze[] freezes) =>
        new(scenario => scenario.Freezes = new FreezeSet(scenario.Freezes.Changes + 1, freezes));

    public static PastStep Lifted() => During();

    /// <summary>A request that is ready during <see cref="Incident"/> for this cause.</summary>
    public static Scenario ReadyBy(Cause cause) => cause switch
    {
        Cause.Votes => Given(During(Incident), Requested(), Approved(Ann)),
        Cause.Auto => Given(During(Incident), Requested(SelfApproving)),
        Cause.Allowance => Given(During(Incident), Done(Create(Request()) with { Allowance = Granted })),
        _ => Given(During(Incident), Requested(Request(timeoutAction: TimeoutAction.Approve)), Minutes(60), Done(RunDueTimers())),
    };

    public static ApprovalView CurrentView(this Scenario scenario) =>
        ApprovalView.ForProgram(scenario.Approval!, scenario.Facts, scenario.Now);
}
