using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>Says that a name in a <see cref="Picker"/> may be misspelled. The form still accepts the name.</summary>
/// <param name="Index">The position of the name in <see cref="PickerText.Names"/>.</param>
/// <param name="Similar">The known name that the user probably meant, or null.</param>
public sealed record NameWarning(int Index, string Problem, Principal? Similar)
{
    public string RemedyIn(PickerText text) => Similar is null ? "Check the spelling." : $"Did you mean {text.TextOf(Similar)}?";
}
