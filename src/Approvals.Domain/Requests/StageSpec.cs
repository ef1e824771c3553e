using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Approvals.Domain.Conditions;

namespace Approvals.Domain.Requests;

/// <summary>A <see cref="Policy.Stage"/> as it was sent.</summary>
public sealed record StageSpec(string? Name, [property: Required] IReadOnlyList<RuleSpec?>? Rules)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Condition? When { get; init; }

    /// <summary>If true, only votes under the stage's own rules can satisfy it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Mandatory { get; init; }
}
