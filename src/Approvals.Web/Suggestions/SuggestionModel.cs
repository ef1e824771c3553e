using Approvals.Web.Components;

namespace Approvals.Web.Suggestions;

/// <param name="Options">The replacements for the name at the caret.</param>
public sealed record SuggestionModel(PickerText Text, IReadOnlyList<Suggestion> Options, IReadOnlyList<NameWarning> Warnings);
