using Approvals.Domain.Context;
using Approvals.Domain.Highlights;

namespace Approvals.Domain.Inputs;

/// <summary>Takes the labels and formats from the fields of a form.</summary>
public static class FormFormats
{
    /// <returns>Null if no field has a label or a format.</returns>
    public static IReadOnlyList<FieldFormat>? Of(IReadOnlyList<InputDefinition> fields)
    {
        var byLook = fields.ToLookup(field => FormLabels.LookOf(field.Label ?? field.Name), StringComparer.Ordinal);
        var formats = fields.Select(field => Of(field) with { Label = UniqueLabelOf(field, byLook) })
            .Where(format => format.Label is not null || format.Kind != HighlightKind.Text).ToList();
        return formats.Count == 0 ? null : formats;
    }

    private static FieldFormat Of(InputDefinition field) =>
        new(ContextPlace.Root.Member(field.Name).Pointer, KindOf(field.Type)) { Currency = field.Currency };

    private static string? UniqueLabelOf(InputDefinition field, ILookup<string, InputDefinition> byLook)
    {
        if (string.IsNullOrWhiteSpace(field.Label))
            return null;
        var isShared = byLook[FormLabels.LookOf(field.Label)].Skip(1).Any();
        return isShared ? $"{field.Label} ({field.Name})" : field.Label;
    }

    private static HighlightKind KindOf(InputType type) => type switch
    {
        InputType.Number => HighlightKind.Number,
        InputType.Money => HighlightKind.Money,
        InputType.Date => HighlightKind.Date,
        InputType.Link => HighlightKind.Link,
        _ => HighlightKind.Text,
    };
}
