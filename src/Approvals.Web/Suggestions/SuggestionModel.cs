using Approvals.Web.Components;

namespace Approvals.Web.Suggestions;

/// <param name="Options">The replacements for the name at the caret.</param>
public sealed record SuggestionModel(PickerText Text, IReadOnlyList<Suggestion> Options, IReadOnlyList<NameWarning> Warnings)
{
    /// <summary>The chip of each name, or null for a pattern or an invalid name. Empty while the user is typing.</summary>
    public IReadOnlyList<Suggestion?> Chips { get; init; } = [];

    /// <summary>The text for the last option, which keeps it as typed. Null if it needs no such option.</summary>
    public string? Typed
    {
        get
        {
            if (Text.Current is not { } current || Options.Count == 0 || Text.Names[current].Length == 0)
                return null;
            return Options[0].Name == Text.PrincipalAt(current) ? null : Text.Names[current];
        }
    }
}
