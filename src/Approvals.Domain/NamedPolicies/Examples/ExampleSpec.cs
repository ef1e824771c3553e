using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.NamedPolicies.Examples;

/// <summary>A request and the result that the policy must give it.</summary>
public sealed record ExampleSpec([property: Required] string? Name)
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Context { get; init; }

    /// <summary>The claims of a workload token; null for a request without one.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RawJson? Claims { get; init; }

    [Required]
    public ExpectationSpec? Expect { get; init; }
}
