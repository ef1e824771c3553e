using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using Approvals.Domain.Json;

namespace Approvals.Domain.Requests;

/// <summary>An <see cref="Inputs.InputDefinition"/> as it was sent.</summary>
public sealed record InputSpec([property: Required] string? Name)
{
    public string? Label { get; init; }

    public string? Type { get; init => field = EnumNames.Normalize(value, EnumParser.FieldTypes.Keys); }

    public string? Pattern { get; init; }

    public IReadOnlyList<string?>? Choices { get; init; }

    public bool? Required { get; init; }

    /// <summary>As people would type it, whatever the type of the value is.</summary>
    public string? Default { get; init; }

    /// <summary>The currency of a money field, such as <c>EUR</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }
}
