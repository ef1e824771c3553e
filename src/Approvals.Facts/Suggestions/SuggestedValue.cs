using System.Text.Json;

namespace Approvals.Facts.Suggestions;

/// <summary>One value of a suggestion, as people may see it.</summary>
/// <param name="Current">The value that the rejected request has.</param>
/// <param name="Value">The suggested value, with its secrets masked.</param>
public sealed record SuggestedValue(EditableValue Current, JsonElement Value);
