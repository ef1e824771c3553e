using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Client.Contracts;

namespace Approvals.Client.Workflows;

/// <summary>What an approval job passes on to the jobs that depend on it.</summary>
/// <param name="ApprovalId">The approval.</param>
/// <param name="Outcome">Approved, rejected or cancelled.</param>
/// <param name="Cause">One of <see cref="DecisionCauses"/>.</param>
/// <param name="Voters">The principals that voted for the outcome; empty if there are none.</param>
/// <param name="Inputs">A JSON object with the input values of the decision; null if there are none.</param>
/// <param name="Reason">The reason of the deciding vote; null when there is none.</param>
/// <param name="DecidedAt">When the decision was made, in UTC.</param>
public sealed record ApprovalOutput(
    Guid ApprovalId, ApprovalStatus Outcome, string Cause, IReadOnlyList<string> Voters, JsonElement? Inputs, string? Reason, DateTimeOffset DecidedAt)
{
    /// <summary>Until when the approval counts, in UTC; null for ever.</summary>
    public DateTimeOffset? ValidUntil { get; init; }

    /// <summary>The newer approval that replaced this one; null when none did.</summary>
    public Guid? SupersededBy { get; init; }

    /// <summary>One of <see cref="ReasonCodes"/>; null if no code applies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? ReasonCode { get; init; }

    /// <summary>The values that an approver suggests, as in <see cref="Decision.Suggestion"/>; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public JsonElement? Suggestion { get; init; }

    /// <summary>The approved values of the job's <c>contextFrom</c> field, as a JSON object; null if the job has no such field.</summary>
    public JsonElement? Context { get; init; }

    /// <summary>A hash of the commands that the approval covers; null in a journal of a version before 0.4.0.</summary>
    public string? CommandsHash { get; init; }

    /// <summary>Reads the output of an approval job.</summary>
    /// <param name="result">The result, such as <c>run.Dependencies["approval"]</c>.</param>
    /// <exception cref="ArgumentException">The job has no output of an <see cref="ApprovalJobHandler"/>.</exception>
    public static ApprovalOutput Of(JobResult result)
    {
        try
        {
            var output = result.WrappedOutput ?? result.Output;
            return output?.Deserialize(WorkflowJson.Default.ApprovalOutput) ?? throw new JsonException("The job has no output.");
        }
        catch (JsonException unreadable)
        {
            throw new ArgumentException("This is not the result of an approval job.", nameof(result), unreadable);
        }
    }

    /// <returns>Null if this is not the result of an approval job.</returns>
    internal static ApprovalOutput? Find(JobResult result)
    {
        try
        {
            var output = (result.WrappedOutput ?? result.Output)?.Deserialize(WorkflowJson.Default.ApprovalOutput);
            return output?.ApprovalId == Guid.Empty ? null : output;
        }
        catch (JsonException)
        {
            return null;
        }
    }

    internal static ApprovalOutput From(Approval decided)
    {
        var decision = decided.Decision ?? throw new InvalidOperationException("The approval is pending.");
        return new ApprovalOutput(
            decided.Id, decision.Outcome, decision.Cause, decided.DecidedBy, decision.Inputs, decision.Reason, decision.At)
        {
            ValidUntil = decided.ValidUntil,
            SupersededBy = decision.SupersededBy,
            ReasonCode = decision.ReasonCode,
            Suggestion = decision.Suggestion,
        };
    }
}
