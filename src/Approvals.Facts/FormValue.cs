using System.Text.Json;
using Approvals.Common.Json;
using Approvals.Domain.Context;
using Approvals.Domain.Highlights;

namespace Approvals.Facts;

/// <summary>Displays the value of a form field.</summary>
internal static class FormValue
{
    /// <returns>Null if the value is displayed like a value without a field.</returns>
    public static BriefValue? Of(FieldFormat? field, JsonElement value)
    {
        if (field is null or { Kind: HighlightKind.Text } || value.IsContainer())
            return null;
        if (field.Kind == HighlightKind.Link)
            return BriefValue.Link.Of(value);
        var (text, label) = FieldFormat.TextOf(field, value);
        return new BriefValue.Plain(text, label);
    }
}
