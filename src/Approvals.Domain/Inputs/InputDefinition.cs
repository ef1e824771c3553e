using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.Json.Serialization;

namespace Approvals.Domain.Inputs;

/// <summary>A value that people fill in when they vote. Only an approval needs the required values; a rejection does not.</summary>
public sealed record InputDefinition
{
    /// <summary>The key of the value in the inputs of a vote; unique within the request.</summary>
    public required string Name { get; init; }

    /// <summary>The name for people; null: <see cref="Name"/>.</summary>
    public string? Label { get; init; }

    /// <summary>The type of the value in JSON, or a choice of texts.</summary>
    public InputType Type { get; init; } = InputType.Text;

    /// <summary>A regular expression that a string must match. It is not anchored, and it is evaluated without backtracking.</summary>
    public string? Pattern { get; init; }

    /// <summary>The allowed values of a choice; other types have none.</summary>
    public IReadOnlyList<string>? Choices { get; init; }

    /// <summary>The currency of a money field, such as <c>EUR</c>.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }

    /// <summary>True if an approval must have the value.</summary>
    public bool Required { get; init; }

    /// <summary>The value with which the field of a form begins, as people would type it: <c>12.5</c>, <c>true</c>. Null: it begins empty, as a required boolean always does.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Default { get; init; }

    /// <summary>
    /// What a person typed, as a value of this type. What is no number stays text, so that <see cref="InputValidator"/> reports it. A number has no thousands
    /// separators, because <c>12,5</c> would be 125 with them.
    /// </summary>
    public JsonValue ValueOf(string typed) => Type switch
    {
        InputType.Boolean when typed is "true" or "false" => JsonValue.Create(typed == "true"),
        InputType.Number or InputType.Money
            when double.TryParse(typed, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && double.IsFinite(number) =>
            JsonValue.Create(number),
        _ => JsonValue.Create(typed),
    };
}
