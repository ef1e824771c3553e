using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Silence;
using Approvals.Testing;

namespace Approvals.Domain.Tests.Silence;

/// <summary>Requests, evidence and steps for the tests of approval by timeout.</summary>
internal static class SilenceSteps
{
    public static ExpectedEvent ApprovedByTimeout => Decided(Outcome.Approved, Cause.Timeout);

    public static ExpectedEvent RejectedByTimeout => Decided(Outcome.Rejected, Cause.Timeout);

    /// <summary>A request that approves after one hour.</summary>
    public static ApprovalRequest Consent(params Stage[] stages) => Request(stages: stages, timeoutAction: TimeoutAction.Approve);

    public static SilenceEvidence Present(params Caller[] people) => new() { AvailableSince = Start, People = people };

    public static SilenceOutcome Forecast(Scenario scenario) =>
        SilenceRule.Evaluate(scenario.Open(), scenario.Evidence ?? Presence.Of(scenario.Open()), scenario.Now);

    public static Scenario TimeOut(Scenario scenario) =>
        scenario.After(scenario.Open().Deadline!.Value - scenario.Now).When(RunDueTimers());

    /// <summary>Asserts the forecast for the open stage, and that the timeout then decides the request accordingly.</summary>
    /// <param name="obstacle">Null if the request is approved.</param>
    public static void ShouldTimeOutWith(Scenario scenario, SilenceObstacle? obstacle)
    {
        var forecast = Forecast(scenario);
        (forecast.Obstacle, forecast.OpensNextStage).ShouldBe((obstacle, false));
        TimeOut(scenario).Then(obstacle is null ? ApprovedByTimeout : RejectedByTimeout);
        scenario.Decision().Decision.Reason.ShouldBe(forecast.Reason);
    }
}
