using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.Policy;

/// <summary>The results of a request's <c>when</c> and <c>autoReject</c> conditions, with the values that they saw.</summary>
/// <param name="Stages">One entry for each conditional stage.</param>
/// <param name="AutoReject">One entry for each rule, in the order of the rules.</param>
public sealed record RoutingResult(IReadOnlyList<StageCondition> Stages, IReadOnlyList<ConditionEvaluation> AutoReject)
{
    /// <summary>One entry for each conditional rule of the stages that apply; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<RuleCondition>? Rules { get; init; }

    /// <summary>One entry for each rule whose approvers were looked up or replaced; null if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IReadOnlyList<ApproverSource>? Sources { get; init; }

    /// <summary>The <see cref="StageCondition.Index"/> of each stage that does not apply.</summary>
    [JsonIgnore]
    public IEnumerable<int> SkippedStages => Stages.Where(stage => !stage.Applies).Select(stage => stage.Index);

    /// <summary>True if an <c>autoReject</c> rule matched or could not be evaluated. Only people can approve such a request.</summary>
    [JsonIgnore]
    public bool BlocksAutomaticApproval => AutoReject.Any(result => result.Held || result.Unknown);

    /// <summary>The results without the values of the context and claims, for an erasure.</summary>
    public RoutingResult WithoutValues() => this with
    {
        Stages = [.. Stages.Select(stage => stage with { Result = stage.Result with { Findings = [] } })],
        AutoReject = [.. AutoReject.Select(result => result with { Findings = [] })],
        Rules = Rules?.Select(rule => rule with { Result = rule.Result with { Findings = [] } }).ToList(),
    };

    /// <summary>Only explanations of recorded values read the conditions. They become empty, because older versions require them.</summary>
    internal RoutingResult WithoutConditions() => this with
    {
        Stages = [.. Stages.Select(stage => stage with { When = new Condition() })],
        Rules = Rules?.Select(rule => rule with { When = new Condition() }).ToList(),
    };
}
