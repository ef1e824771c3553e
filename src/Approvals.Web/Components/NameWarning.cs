using Approvals.Domain.Principals;

namespace Approvals.Web.Components;

/// <summary>Says that a name in a <see cref="Picker"/> may be misspelled. The form still accepts the name.</summary>
/// <param name="Index">The position of the name in <see cref="PickerText.Names"/>.</param>
/// <param name="Similar">The known name that the user probably meant, or null.</param>
public sealed record NameWarning(int Index, string Problem, Principal? Similar)
{
    /// <summary>Replaces the remedy if the name is expected to be unknown. The text is then a note instead of a warning.</summary>
    public string? NextStep { get; init; }

    public bool IsNote => NextStep is not null;

    public string RemedyIn(PickerText text) =>
        Similar is null ? NextStep ?? "Check the spelling." : $"Did you mean {text.TextOf(Similar)}?";
}
