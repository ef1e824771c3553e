using System.Text.Json.Serialization;
using Approvals.Domain.Json;
using Approvals.Domain.Principals;

namespace Approvals.Domain;

/// <summary>A <see cref="Decision"/> in the state row. Unlike the API, the row omits a reason code that is null.</summary>
public sealed record StoredDecision(Outcome Outcome, Cause Cause, IReadOnlyList<Principal> By)
{
    public string? Reason { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ReasonCode? ReasonCode { get; init; }

    /// <inheritdoc cref="ApprovalEvent.Decided.ChangesRequested"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool ChangesRequested { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Suggestion { get; init; }

    public RawJson? Inputs { get; init; }

    public required DateTimeOffset At { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? SupersededBy { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Guid? Allowance { get; init; }

    public static StoredDecision Of(Decision decision) => new(decision.Outcome, decision.Cause, decision.By)
    {
        Reason = decision.Reason,
        ReasonCode = decision.RequestsChanges() ? null : decision.ReasonCode,
        ChangesRequested = decision.RequestsChanges(),
        Suggestion = decision.Suggestion,
        Inputs = decision.Inputs,
        At = decision.At,
        SupersededBy = decision.SupersededBy,
        Allowance = decision.Allowance,
    };

    public Decision Restore() => new(Outcome, Cause, By)
    {
        Reason = Reason,
        ReasonCode = ChangesRequested ? Domain.ReasonCode.ChangesRequested : ReasonCode,
        Suggestion = Suggestion,
        Inputs = Inputs,
        At = At,
        SupersededBy = SupersededBy,
        Allowance = Allowance,
    };
}
