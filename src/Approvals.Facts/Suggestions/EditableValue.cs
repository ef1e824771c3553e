using System.Text.Json;
using Approvals.Domain.Context;

namespace Approvals.Facts.Suggestions;

/// <summary>A value of the context for which an approver can suggest another.</summary>
/// <param name="Name">The label of its form field or highlight, or else its name.</param>
/// <param name="Value">A string, number or Boolean that contains no masked secret.</param>
/// <param name="Field">Null if the value belongs to no form field with a label or format.</param>
public sealed record EditableValue(string Pointer, string Name, JsonElement Value, FieldFormat? Field)
{
    /// <summary>True if a suggested value has the type of this one.</summary>
    public bool Accepts(JsonElement suggested) => KindOf(suggested) == KindOf(Value);

    private static JsonValueKind KindOf(JsonElement value) => value.ValueKind == JsonValueKind.False ? JsonValueKind.True : value.ValueKind;
}
