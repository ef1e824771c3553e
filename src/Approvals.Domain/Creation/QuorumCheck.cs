using Approvals.Domain.Participants;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Creation;

/// <summary>Checks that the named approvers can meet the quorum. The error names the first stage that fails, and why.</summary>
internal static class QuorumCheck
{
    /// <summary>Does nothing if there are other errors.</summary>
    /// <param name="positions">For each stage of the request, its zero-based position in <paramref name="terms"/>.</param>
    public static void Check(ValidationErrors errors, RequestTerms terms, ApprovalRequest request, IEnumerable<int> positions)
    {
        if (errors.Any || Reachability.IsReachable(request))
            return;
        if (terms.Stages is null)
        {
            errors.Add("approvers", $"There are not enough approvers to reach the quorum. {ReasonFor(request)}");
            return;
        }

        var failing = Enumerable.Range(1, request.Stages.Count)
            .Select(count => request with { Stages = [.. request.Stages.Take(count)] })
            .First(part => !Reachability.IsReachable(part));
        var stage = NameOf(failing.Stages[^1], positions.ElementAt(failing.Stages.Count - 1));
        errors.Add("stages", $"There are not enough approvers in {stage}. {ReasonFor(failing)}");
    }

    private static string NameOf(Stage stage, int position) => stage.Name is null ? $"stage {position + 1}" : $"stage “{stage.Name}”";

    /// <param name="request">A request that would be reachable without its last stage.</param>
    private static string ReasonFor(ApprovalRequest request)
    {
        var alone = request with { Stages = [request.Stages[^1]] };
        var remedy = request.Policy is null ? "Add another approver." : "Ask an operator to add an approver or a fallback to the policy.";
        if (Reachability.IsReachable(alone))
            return $"An earlier stage needs the same people, and each person votes only once. {remedy}";
        var excluded = alone.NamedInRules().Distinct().Where(request.KeepsFromDeciding).ToList();
        if (excluded.Count == 0)
            return $"The rules need more approvals than the listed people can give, because each person votes only once. {remedy}";
        var names = string.Join(" and ", excluded.Select(name => $"{name} ({RoleOf(name, request)})"));
        return $"Self-approval is not allowed, so {names} cannot vote. {remedy}";
    }

    private static string RoleOf(Principal name, ApprovalRequest request)
    {
        if (name == request.Requester)
            return "the requester";
        return name == request.Initiator ? "the initiator" : "who is behind the request";
    }
}
