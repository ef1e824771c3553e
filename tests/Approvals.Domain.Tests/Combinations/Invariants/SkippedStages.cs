using Approvals.Domain.NamedPolicies;
using Approvals.Domain.NamedPolicies.Checks;
using Approvals.Domain.Requests;
using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>
/// Only an override approves a request without votes in a stage that applies, if the stage is mandatory, or if it is conditional
/// and the policy has no warning that it can be skipped. A conditional stage that was open until its own timeout is not skipped.
/// </summary>
internal static class SkippedStages
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        if (request.Ledger.Decision is not { Outcome: Outcome.Approved, Cause: not Cause.Override } decision)
            yield break;
        if (!Quorum.IsMetByOwnVoters(request, stage => stage.Mandatory == true))
            yield return $"The request was approved with the cause {decision.Cause}, without the votes of a mandatory stage.";
        if (request.Stages.Any(stage => IsSkipped(request, stage) && IsConditionalWithoutWarning(request, stage)))
            yield return $"The request was approved with the cause {decision.Cause}, and skipped a conditional stage without a warning.";
    }

    /// <summary>A request with its own rules is not under the policy, so the warnings do not describe it.</summary>
    public static bool IsConditionalWithoutWarning(TrackedRequest request, StageSpec stage)
    {
        if (stage.When is null || request.Submission.HasOwnRules)
            return false;
        var index = request.Terms.Stages!.Index().First(other => ReferenceEquals(other.Item, stage)).Index;
        return !PolicyChecker.Check(request.Policy).Any(warning =>
            warning.Code is PolicyWarningCodes.StageCanBeSkipped && warning.Path.StartsWith($"stages[{index}]", StringComparison.Ordinal));
    }

    private static bool IsSkipped(TrackedRequest request, StageSpec stage) =>
        !request.Ledger.SilentStages.Keys.Any(index => ReferenceEquals(request.Stages[index], stage))
        && !Quorum.IsMetByOwnVoters(request, other => ReferenceEquals(other, stage));
}
