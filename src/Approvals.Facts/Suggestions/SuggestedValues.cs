using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Common.Json;
using Approvals.Common.Text;
using Approvals.Domain.Conditions;
using Approvals.Domain.Json;
using Approvals.Domain.Requests;
using Approvals.Domain.Voting;
using Approvals.Facts.Secrets;

namespace Approvals.Facts.Suggestions;

/// <summary>Checks and describes the values that a request for changes suggests.</summary>
public static class SuggestedValues
{
    private const string Field = "suggestion";
    private const int LongestValue = 400;

    /// <summary>Adds an error for each value that an approver cannot suggest.</summary>
    /// <param name="suggestion">A JSON object.</param>
    public static void Check(ValidationErrors errors, ApprovalRequest request, RawJson suggestion, CancellationToken cancellationToken)
    {
        var members = suggestion.Parse().Members().ToList();
        if (members.Count > RequestedChanges.MaxValues || suggestion.Size > RequestedChanges.MaxSize)
        {
            errors.Add(Field, $"Must have at most {RequestedChanges.MaxValues} values, and {RequestedChanges.MaxSize / 1024} KiB in all.");
            return;
        }

        var editable = ByPointer(request, cancellationToken);
        foreach (var member in members)
        {
            var name = Cut(member.Name, TextRules.MaxId);
            if (!editable.TryGetValue(member.Name, out var current))
                errors.Add(Field, $"'{name}' must be the JSON Pointer of an unmasked tool argument, form field or short value.");
            else if (!current.Accepts(member.Value))
                errors.Add(Field, $"The value for '{name}' must be {TypeOf(current.Value)}.");
        }
    }

    /// <summary>The values for pages and messages. They are masked as they would be in the context.</summary>
    /// <param name="request">The rejected request, not masked.</param>
    public static IReadOnlyList<SuggestedValue> Of(ApprovalRequest request, RawJson? suggestion, CancellationToken cancellationToken)
    {
        if (suggestion is null)
            return [];
        var editable = ByPointer(request, cancellationToken);
        var members = suggestion.Parse().Members().Where(member => editable.ContainsKey(member.Name)).ToList();
        var changed = request with { Context = Apply(request.Context, members) };
        var masked = new SecretMasker(cancellationToken).Mask(changed).Context.Parse();
        var hidden = JsonElement.Parse($"\"{Credentials.Marker()}\"");
        return [.. members.Select(member => new SuggestedValue(editable[member.Name], JsonPointer.Find(masked, member.Name) ?? hidden))];
    }

    /// <summary>The feedback followed by the values, within the length of a reason. The values get up to half of that length.</summary>
    public static string ReasonWith(string feedback, IReadOnlyList<SuggestedValue> values)
    {
        var texts = values.Select(value => $"{value.Current.Name} = {Cut(LiteralOf(value.Value), LongestValue)}");
        var suggested = Cut($" (Suggested: {string.Join("; ", texts)}", (TextRules.MaxRemark / 2) - 1) + ")";
        return Cut(feedback, TextRules.MaxRemark - suggested.Length) + suggested;
    }

    /// <summary>The context with the suggested values in it, not masked.</summary>
    public static RawJson Apply(RawJson context, RawJson? suggestion) =>
        suggestion is null ? context : Apply(context, [.. suggestion.Parse().Members()]);

    private static Dictionary<string, EditableValue> ByPointer(ApprovalRequest request, CancellationToken cancellationToken) =>
        EditableValues.Of(request, cancellationToken).ToDictionary(value => value.Pointer, StringComparer.Ordinal);

    private static RawJson Apply(RawJson context, List<JsonProperty> members)
    {
        var root = JsonNode.Parse(context.Text)!;
        foreach (var member in members)
            JsonPointer.Names(member.Name).Aggregate((JsonNode?)root, Step)?.ReplaceWithNode(JsonValue.Create(member.Value));
        return new RawJson(EmbeddedJson.Write(root, isIndented: false));

        static JsonNode? Step(JsonNode? node, string name) =>
            node is JsonArray && int.TryParse(name, CultureInfo.InvariantCulture, out var index) ? node.Item(index) : node.Member(name);
    }

    /// <summary>The canonical form would round a long number.</summary>
    private static string LiteralOf(JsonElement value) =>
        value.ValueKind == JsonValueKind.String ? CanonicalJson.Write(value) : value.GetRawText();

    private static string TypeOf(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => "a string",
        JsonValueKind.Number => "a number",
        _ => "true or false",
    };

    private static string Cut(string text, int length)
    {
        if (text.Length <= length)
            return text;
        var kept = char.IsHighSurrogate(text[length - 2]) ? length - 2 : length - 1;
        return text[..kept] + "…";
    }
}
