using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Inputs;
using Approvals.Domain.Principals;
using Approvals.Domain.Routing;

namespace Approvals.Channels.Templates.Model;

/// <summary>
/// The variables about a decision, as docs/reference/message-templates.md describes them. A revocation replaces the decision.
/// </summary>
internal static class DecisionModel
{
    private const int MaxSkippedText = 1000;

    /// <summary>The comments of many approvers get as much room as the longest reason.</summary>
    private const int MaxReason = 4000;

    /// <returns>Null while the request is pending.</returns>
    public static Dictionary<string, object?>? Of(OutgoingMessage message, ShownNames names)
    {
        if (message.Approval is not Approval.Decided approval)
            return null;

        var summary = message.Summarize();
        var latest = summary.LatestDecision!;
        var isApproved = approval is { Decision.Outcome: Outcome.Approved, Revocation: null };
        var people = approval.Revocation is { } revocation ? [revocation.By] : approval.Decision.By;
        return new(StringComparer.Ordinal)
        {
            ["outcome"] = latest.Changes is null ? latest.Title.ToLowerInvariant() : "rejected",
            ["title"] = latest.Title,
            ["approved"] = isApproved,
            ["cause"] = approval.Decision.Cause.ToString().ToLowerInvariant(),
            ["how"] = latest.How.ToText(names),
            ["by"] = string.Join(", ", people.Select(names.Text)),
            ["reason"] = latest.Reason is { } reason ? TextLimit.Cut(reason.ToText(names), MaxReason) : null,
            ["skipped"] = approval.Revocation is null ? SkippedStagesOf(approval) : null,
            ["inputs"] = isApproved ? InputsOf(approval) : null,
            ["start"] = summary.LastingStart,
            ["at"] = DisplayTime.Of(latest.At, message.TimeZone),
            ["until"] = isApproved && approval.ValidUntil is { } end ? DisplayTime.Of(end, message.TimeZone) : null,
        };
    }

    private static string? SkippedStagesOf(Approval approval) => SkippedStageView.Of(approval) is { } skipped
        ? TextLimit.Cut(string.Join(' ', skipped.Select(stage => stage.Explanation)), MaxSkippedText)
        : null;

    private static string? InputsOf(Approval.Decided approval) =>
        InputValues.Describe(approval.Request.Inputs, approval.Decision.Inputs) is { Count: > 0 } lines
            ? Credentials.Mask(string.Join("; ", lines))
            : null;
}
