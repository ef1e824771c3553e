using System.Text.Json;
using Approvals.Client.Contracts;
using Approvals.Common.Text;

namespace Approvals.Agents.ToolCalls;

/// <summary>What the hook, the proxy and the MCP tools tell a model after a rejection.</summary>
public static class RejectionAdvice
{
    private const string FollowFeedback = "Do not repeat this call. Follow the feedback.";
    private const int MostComments = 5;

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

    /// <summary>Adds the latest comments to a denial, because a blocked call cannot receive them while it waits.</summary>
    public static string WithComments(string denial, Approval approval)
    {
        var comments = approval.CommentsOfOthers.TakeLast(MostComments);
        return string.Join('\n', comments.Select(comment => $"Comment from {comment.By}: {OneLine(comment.Text)}").Prepend(denial));

        static string OneLine(string text) => HiddenCharacters.Mark(text.ReplaceLineEndings(" "));
    }

    /// <summary>The decision's reason without the suggested values, which the reason can shorten or mask.</summary>
    public static string? ReasonOf(Approval decided) => decided.ChangeRequest?.Reason ?? decided.Decision?.Reason;
}
