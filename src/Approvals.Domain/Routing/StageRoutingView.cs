using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Routing;

/// <summary>Whether a conditional stage applies to a request, and why.</summary>
/// <param name="Index">The zero-based position among all stages of the policy, including skipped stages.</param>
/// <param name="Explanation">A sentence for people. Its wording can change.</param>
public sealed record StageRoutingView(int Index, string? Name, bool Applies, string Explanation)
{
    /// <summary>Takes the quoted values from the request's context, so a request with masked secrets gives masked sentences.</summary>
    /// <returns>Null if the request has no conditional stage.</returns>
    public static IReadOnlyList<StageRoutingView>? Of(ApprovalRequest request)
    {
        if (request.Routing is not { Stages.Count: > 0 } routing)
            return null;
        var context = request.Context.Parse();
        return [.. routing.Stages.Select(stage => new StageRoutingView(stage.Index, stage.Name, stage.Applies, Explain(stage, context)))];
    }

    private static string Explain(StageCondition stage, JsonElement context)
    {
        var subject = stage.Name is { Length: > 0 } name ? $"{char.ToUpperInvariant(name[0])}{name[1..]} approval" : $"Approval in policy stage {stage.Index + 1}";
        var because = stage.Result.Findings.Count == 0 ? "" : " because " + ConditionExplanation.Of(stage.When, stage.Result, context);
        return $"{subject} is {(stage.Applies ? "required" : "not required")}{because}.";
    }
}
