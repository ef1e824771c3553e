using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.Policy;

/// <summary>Rules that must all be met before the next stage opens.</summary>
/// <param name="Name">For people; null if it has none.</param>
public sealed record Stage(string? Name, IReadOnlyList<Rule> Rules)
{
    /// <summary>The stage is skipped if this condition is false; null if the stage always applies.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Condition? When { get; init; }

    /// <summary>True if only votes under the stage's own rules can satisfy it.</summary>
    [JsonPropertyName("mandatory")]
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsMandatory { get; init; }
}
