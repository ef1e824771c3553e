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
public sealed record DecisionModel
{
    private const int MaxSkippedText = 1000;

    /// <summary>The comments of many approvers get as much room as the longest reason.</summary>
    private const int MaxReason = 4000;

    public required string Outcome { get; init; }

    public required string Title { get; init; }

    public required bool Approved { get; init; }

    public required string Cause { get; init; }

    public required string How { get; init; }

    public required string By { get; init; }

    public required string? Reason { get; init; }

    public required string? Skipped { get; init; }

    public required string? Inputs { get; init; }

    public required string? Start { get; init; }

    public required DisplayTime At { get; init; }

    public required DisplayTime? Until { get; init; }

    /// <returns>Null while the request is pending.</returns>
    internal static DecisionModel? Of(OutgoingMessage message, ShownNames names)
    {
        if (message.Approval is not Approval.Decided approval)
            return null;

        var summary = message.Summarize();
        var latest = summary.LatestDecision!;
        var isApproved = approval is { Decision.Outcome: Domain.Outcome.Approved, Revocation: null };
        var people = approval.Revocation is { } revocation ? [revocation.By] : approval.Decision.By;
        return new DecisionModel
        {
            Outcome = latest.Changes is null ? latest.Title.ToLowerInvariant() : "rejected",
            Title = latest.Title,
            Approved = isApproved,
            Cause = approval.Decision.Cause.ToString().ToLowerInvariant(),
            How = latest.How.ToText(names),
            By = string.Join(", ", people.Select(names.Text)),
            Reason = latest.Reason is { } reason ? TextLimit.Cut(reason.ToText(names), MaxReason) : null,
            Skipped = approval.Revocation is null ? SkippedStagesOf(approval) : null,
            Inputs = isApproved ? InputsOf(approval) : null,
            Start = summary.LastingStart,
            At = DisplayTime.Of(latest.At, message.TimeZone),
            Until = isApproved && approval.ValidUntil is { } end ? DisplayTime.Of(end, message.TimeZone) : null,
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
