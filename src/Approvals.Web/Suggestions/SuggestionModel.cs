using Approvals.Web.Components;

namespace Approvals.Web.Suggestions;

/// <param name="Options">The replacements for the name at the caret.</param>
public sealed record SuggestionModel(PickerText Text, IReadOnlyList<Suggestion> Options, IReadOnlyList<NameWarning> Warnings)
{
    /// <summary>The chip of each name, or null for a pattern or an invalid name. Empty while the user is typing.</summary>
    public IReadOnlyList<Suggestion?> Chips { get; init; } = [];
}
