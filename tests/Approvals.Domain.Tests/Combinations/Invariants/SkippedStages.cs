using Approvals.Domain.Tests.Combinations.Simulation;

namespace Approvals.Domain.Tests.Combinations.Invariants;

/// <summary>Only an override approves a request without the own voters of a mandatory stage that applies.</summary>
internal static class SkippedStages
{
    public static IEnumerable<string> Check(World world, TrackedRequest request)
    {
        if (request.Ledger.Decision is not { Outcome: Outcome.Approved, Cause: not Cause.Override } decision)
            yield break;
        if (!Quorum.IsMetByOwnVoters(request, stage => stage.Mandatory == true))
            yield return $"The request was approved with the cause {decision.Cause}, without the own voters of a mandatory stage.";
    }
}
