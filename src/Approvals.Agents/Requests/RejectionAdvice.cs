using System.Text.Json;
using Approvals.Agents.ToolCalls;
using Approvals.Client.Contracts;
using Approvals.Common.Text;

namespace Approvals.Agents.Requests;

/// <summary>What the hook, the proxy and the MCP tools tell a model after a rejection.</summary>
public static class RejectionAdvice
{
    private const string FollowFeedback = "Do not repeat this call. Follow the feedback.";

    /// <returns>Null unless the request was rejected with a reason that the model can act on.</returns>
    public static string? Of(Approval decided)
    {
        if (decided.Decision is not { Outcome: ApprovalStatus.Rejected } decision)
            return null;
        if (decision.RequestsChanges)
            return $"{FollowFeedback} A corrected call is a new request, which needs its own approval.";
        var isUnanswered = decision.Cause is DecisionCauses.Timeout or DecisionCauses.Unreachable;
        return isUnanswered || !HiddenCharacters.HasVisible(decision.Reason) ? null : FollowFeedback;
    }

    /// <summary>The advice, followed by the exact suggested values. Null if there is no advice.</summary>
    public static string? WithValues(Approval decided)
    {
        if (decided.Decision?.Suggestion is not { ValueKind: JsonValueKind.Object } suggestion)
            return Of(decided);
        var values = JsonSerializer.Serialize(suggestion, ToolJson.Types.JsonElement);
        return $"{Of(decided)} Approver's suggested values, by JSON Pointer: {values}";
    }

    /// <summary>The decision's reason without the suggested values, which the reason can shorten or mask.</summary>
    public static string? ReasonOf(Approval decided) => decided.ChangeRequest?.Reason ?? decided.Decision?.Reason;
}
