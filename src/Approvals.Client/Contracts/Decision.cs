using System.Text.Json;

namespace Approvals.Client.Contracts;

/// <summary>How an approval ended.</summary>
/// <param name="Outcome">Approved, rejected or cancelled; never pending.</param>
/// <param name="Cause">One of <see cref="DecisionCauses"/>.</param>
/// <param name="By">
/// The principals that voted for the outcome, cancelled, overrode, or allowed it before. For a timeout, it is empty unless votes
/// completed the last stage.
/// </param>
/// <param name="Reason">The reason of the deciding vote, of the cancellation or of the override; null when there is none.</param>
/// <param name="Inputs">The input values that were approved, or those of the rejecting vote; null if there are none.</param>
/// <param name="At">When the decision was made, in UTC.</param>
public sealed record Decision(
    ApprovalStatus Outcome, string Cause, IReadOnlyList<string> By, string? Reason, JsonElement? Inputs, DateTimeOffset At)
{
    /// <summary>The newer request that replaced this one; null for every other cause than <see cref="DecisionCauses.Superseded"/>.</summary>
    public Guid? SupersededBy { get; init; }

    /// <summary>The earlier approval that allows this one; null for every other cause than <see cref="DecisionCauses.Allowance"/>.</summary>
    public Guid? Allowance { get; init; }

    /// <summary>One of <see cref="ReasonCodes"/>; null for every other reason.</summary>
    public string? ReasonCode { get; init; }

    /// <summary>
    /// A JSON object that maps JSON Pointers into the context to the values that an approver suggests; null if there are none.
    /// The values are not approved. To use them, create a new request.
    /// </summary>
    public JsonElement? Suggestion { get; init; }

    internal bool RequestsChanges => ReasonCode == ReasonCodes.ChangesRequested;
}
