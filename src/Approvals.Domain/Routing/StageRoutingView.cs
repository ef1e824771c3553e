using System.Text.Json;
using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Routing;

/// <summary>Whether a stage applies to a request, why, and how its approvers were chosen.</summary>
/// <param name="Index">The zero-based position among all stages of the policy, including skipped stages.</param>
/// <param name="Explanation">A sentence for people. Its wording can change.</param>
public sealed record StageRoutingView(int Index, string? Name, bool Applies, string Explanation)
{
    /// <summary>Takes the quoted values from the request's context, so a request with masked secrets gives masked sentences.</summary>
    /// <returns>Null if no stage has a condition, lookup or fallback.</returns>
    public static IReadOnlyList<StageRoutingView>? Of(Approval approval) =>
        Of(approval.Request, stage => SkippedStageView.CauseOf(approval, stage));

    /// <summary>The routing of a request that was not created, so that only its own rules can have skipped a stage.</summary>
    /// <returns>Null if no stage has a condition, lookup or fallback.</returns>
    public static IReadOnlyList<StageRoutingView>? Of(ApprovalRequest request)
    {
        var automatic = AutomaticDecision.Of(request);
        return Of(request, _ => automatic is null ? null : SkippedStageView.CauseOf(automatic.Outcome));
    }

    private static List<StageRoutingView>? Of(ApprovalRequest request, Func<int, SkipCause?> causeOf)
    {
        if (request.Routing is not { } routing || routing is { Stages.Count: 0, Rules: null, Sources: null })
            return null;
        var context = request.Context.Parse();
        var skipped = SkippedStageView.Of(request, causeOf).ToDictionary(stage => stage.Index);
        var views = routing.Stages.ToDictionary(stage => stage.Index, stage => new StageRoutingView(
            stage.Index, stage.Name, stage.Applies, Explain(stage, context, request, skipped.GetValueOrDefault(stage.Index))));
        foreach (var (index, stage) in request.PolicyPositions().Zip(request.Stages))
        {
            if (ApproverNotes.Of(request, index, context).ToList() is not { Count: > 0 } notes)
                continue;
            var opening = views.GetValueOrDefault(index)?.Explanation ?? skipped.GetValueOrDefault(index)?.Explanation;
            views[index] = new(index, stage.Name, Applies: true, string.Join(' ', opening is null ? notes : notes.Prepend(opening)));
        }

        return [.. views.Values.OrderBy(view => view.Index)];
    }

    private static string Explain(StageCondition stage, JsonElement context, ApprovalRequest request, SkippedStageView? skipped)
    {
        var because = stage.Result.Findings.Count == 0
            ? ""
            : " because " + ConditionExplanation.Of(stage.When, stage.Result, context, request.Workload?.Claims, request.Form);
        if (skipped is not null)
            return because.Length == 0 ? skipped.Explanation : $"{skipped.Explanation} The stage applied{because}.";
        if (stage is { Applies: false, Name.Length: > 0 } && MayAskInAnotherStage(request, stage.Name))
            return $"The {stage.Name} stage does not apply{because}.";
        return $"{SkippedStageView.SubjectOf(stage.Index, stage.Name)} is {(stage.Applies ? "required" : "not required")}{because}.";
    }

    /// <summary>"Finance approval is not required" is false if another stage asks finance. A lookup or fallback can ask anyone.</summary>
    private static bool MayAskInAnotherStage(ApprovalRequest request, string name) =>
        request.Routing?.Sources is not null
        || request.Listed().Any(asked => asked.Name.Equals(name, StringComparison.OrdinalIgnoreCase));
}
