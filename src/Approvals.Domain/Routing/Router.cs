using Approvals.Domain.Conditions;
using Approvals.Domain.Policy;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Routing;

/// <summary>Evaluates a new request's conditions against its context, claims and facts, within one <see cref="MatchBudget"/>.</summary>
internal static class Router
{
    /// <returns>The request with only the stages that apply, and with the results in <see cref="ApprovalRequest.Routing"/>.</returns>
    public static ApprovalRequest Route(ApprovalRequest request)
    {
        var patterns = new MatchBudget();
        var routed = Route(request, patterns);
        if (routed.AutoApprove is not { } condition)
            return routed;
        // This condition comes last, so that its patterns cannot use up the budget of the rejection rules.
        var evaluator = ConditionEvaluator.For(routed.Context, routed.Workload, routed.Facts, patterns);
        var result = evaluator.Evaluate(condition);
        var evaluated = new EvaluatedCondition(condition, routed.Context, routed.Workload?.Claims, result);
        return routed with { EvaluatedAutoApproval = evaluated };
    }

    private static ApprovalRequest Route(ApprovalRequest request, MatchBudget patterns)
    {
        if (request.AutoReject is null && request.Stages.All(stage => stage.When is null && stage.Rules.All(rule => rule.When is null)))
            return request;
        var evaluator = ConditionEvaluator.For(request.Context, request.Workload, request.Facts, patterns);
        ConditionEvaluator? asSent = null;
        List<ConditionEvaluation> rejections = [.. (request.AutoReject ?? []).Select(rule => EvaluateRejection(rule.When))];
        var router = new StageRouter(evaluator);
        List<Stage> stages = [.. request.Stages.Select(router.Route).OfType<Stage>()];
        var routing = new RoutingResult(router.Stages, rejections) { Rules = router.Rules.Count == 0 ? null : router.Rules };
        var routed = request with { Routing = routing, Stages = stages };

        // A request without an allowance offer neither matches an allowance nor grants one.
        return routing.BlocksAutomaticApproval
            ? routed with { Allowance = null, TimeoutAction = request.TimeoutAction == TimeoutAction.Approve ? TimeoutAction.Reject : request.TimeoutAction }
            : routed;

        // Distrusted claims and masked values can still reject a request, but cannot show that a rule does not apply.
        ConditionEvaluation EvaluateRejection(Condition when)
        {
            var result = evaluator.Evaluate(when);
            if (!result.Unknown || !(request.Workload?.OutsiderEvent is not null || evaluator.HasMetMask))
                return result;
            asSent ??= ConditionEvaluator.AsSent(request.Context, request.Workload, request.Facts, patterns);
            return asSent.Evaluate(when) is { Held: true } match ? WithMasksOf(result, match) : result;
        }
    }

    private static ConditionEvaluation WithMasksOf(ConditionEvaluation unknown, ConditionEvaluation asSent) => asSent with
    {
        Findings = [.. asSent.Findings.Zip(unknown.Findings, (sent, known) => sent with { Masked = IsMasked(known) })],
    };

    private static bool IsMasked(ConditionResult finding) => finding.Masked || finding.Findings?.Any(IsMasked) == true;
}
