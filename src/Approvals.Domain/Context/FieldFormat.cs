using System.Text.Json;
using System.Text.Json.Serialization;
using Approvals.Domain.Highlights;

namespace Approvals.Domain.Context;

/// <summary>The label and format of a form field, as a request records them. Every place that shows the field's value uses them.</summary>
/// <param name="Path">The JSON Pointer of the value in the context.</param>
public sealed record FieldFormat(string Path, HighlightKind Kind)
{
    /// <summary>Unique within the form. Null if the field is shown under its name.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Label { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Currency { get; init; }

    /// <returns>Null if the field has no format, or if the value does not have the field's type.</returns>
    public string? Format(JsonElement value) => (Kind, value.ValueKind) switch
    {
        (HighlightKind.Money, JsonValueKind.Number) => ValueFormats.Money(value, Currency),
        (HighlightKind.Number, JsonValueKind.Number) => ValueFormats.FieldNumber(value.GetRawText(), Path),
        (HighlightKind.Date, _) => ValueFormats.Day(value),
        _ => null,
    };

    /// <summary>Formats a value. A string that does not fit its field is quoted, so that it cannot imitate an amount or a date.</summary>
    /// <param name="field">Null if the value does not belong to a form.</param>
    /// <param name="isOneLine">True if line breaks cannot be shown.</param>
    public static FactText TextOf(FieldFormat? field, JsonElement value, bool isOneLine = false)
    {
        if (field?.Format(value) is { } formatted)
            return new FactText(formatted, null);
        var isMisfit = field is { Kind: HighlightKind.Money or HighlightKind.Date } && value.ValueKind == JsonValueKind.String;
        return isMisfit ? FactText.Quoted(value.GetString()!) : FactText.Of(value, isOneLine);
    }
}
