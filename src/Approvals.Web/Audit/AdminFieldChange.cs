using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application.Audit;

namespace Approvals.Web.Audit;

/// <summary>A field of an administration log entry whose value differs before and after the change.</summary>
/// <param name="Before">Null if the entry has no earlier state.</param>
/// <param name="After">Null if the entry has no later state.</param>
public sealed record AdminFieldChange(string Field, string? Before, string? After)
{
    private static readonly JsonSerializerOptions Readable = new() { Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    /// <summary>The field's name in words: <c>expiresAt</c> becomes "Expires at". The name of a setting is unchanged.</summary>
    public string Label => Field switch
    {
        "id" => "ID",
        "externalId" => "External ID",
        _ when Field.All(char.IsAsciiLetter) => string.Concat(Field.Select(InWords)),
        _ => Field,
    };

    public static IReadOnlyList<AdminFieldChange> Between(JsonObject? before, JsonObject? after) =>
    [
        .. (after ?? []).Concat(before ?? []).Select(member => member.Key).Distinct(StringComparer.Ordinal)
            .Where(name => !JsonNode.DeepEquals(before?[name], after?[name]))
            .Select(name => Of(name, before, after)),
    ];

    private static string InWords(char letter, int index) =>
        index == 0 ? $"{char.ToUpperInvariant(letter)}" : char.IsUpper(letter) ? $" {char.ToLowerInvariant(letter)}" : $"{letter}";

    /// <summary>Falls back to JSON if different values would read the same.</summary>
    private static AdminFieldChange Of(string name, JsonObject? before, JsonObject? after)
    {
        var change = new AdminFieldChange(name, before is null ? null : TextOf(before[name]), after is null ? null : TextOf(after[name]));
        return change.Before == change.After ? new(name, JsonOf(before?[name]), JsonOf(after?[name])) : change;
    }

    private static string TextOf(JsonNode? value) => value switch
    {
        null => "not set",
        JsonArray { Count: 0 } => "none",
        JsonArray items => string.Join(items.All(IsWord) ? ", " : "\n", items.Select(TextOf)),
        JsonObject members => string.Join('\n', members.Select(member => $"{member.Key}: {TextOf(member.Value)}")),
        _ when value.GetValueKind() is JsonValueKind.True or JsonValueKind.False => value.GetValue<bool>() ? "yes" : "no",
        _ => AdminRows.TextOf(value) ?? JsonOf(value),
    };

    private static bool IsWord(JsonNode? item) => AdminRows.TextOf(item)?.Contains(',', StringComparison.Ordinal) == false;

    private static string JsonOf(JsonNode? value) => value?.ToJsonString(Readable) ?? "null";
}
