using Approvals.Common.Json;
using Approvals.Domain.Reporting;
using Approvals.Domain.Starting;

namespace Approvals.Domain;

/// <summary>Says which requests an operator must see before lifting a freeze.</summary>
public static class LiftRules
{
    /// <summary>True if the request waits only for this freeze, can still start afterward, and is not known to have finished.</summary>
    public static bool IsReleased(Approval approval, StartFacts facts, Guid freeze, DateTimeOffset now)
    {
        if (!facts.Freezes.ReleasesOnLift(freeze, facts.ApplyTo(approval), now))
            return false;
        if (approval is Approval.Decided decided && HasFinished(decided))
            return false;
        var afterLift = facts.Under(facts.Freezes.Without(freeze));
        return StartRules.JudgeForRun(approval, afterLift, now, facts.CollectedBy) is not StartVerdict.Stop;
    }

    /// <summary>True if a policy or an allowance has approved the request, or will approve it when its hold ends.</summary>
    public static bool IsAutomatic(Approval approval)
    {
        if (approval is Approval.Decided decided)
            return decided.Decision is { Outcome: Outcome.Approved, Cause: Cause.Auto or Cause.Allowance };
        return approval.Ready?.Grounds.Cause is Cause.Auto or Cause.Allowance;
    }

    /// <summary>An agent runs a tool as soon as its call is approved. Hooks report no result, and usually no start.</summary>
    private static bool HasFinished(Approval.Decided approval)
    {
        if (approval.CurrentResult?.Outcome == ResultOutcome.Succeeded)
            return true;
        var wasApprovedAtCreation = IsAutomatic(approval) && approval.Decision.At == approval.CreatedAt;
        return wasApprovedAtCreation && approval.Request.Context.Parse().Member("toolCall").HasValue();
    }
}
