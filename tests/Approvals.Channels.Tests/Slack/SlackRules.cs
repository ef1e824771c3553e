using System.Text.Json;
using System.Text.RegularExpressions;

namespace Approvals.Channels.Tests.Slack;

/// <summary>Checks messages and dialogs against the rules of Slack's reference: types of blocks, members, lengths and counts.</summary>
internal static partial class SlackRules
{
    /// <summary>Slack's reference does not name this limit. Slack answers <c>msg_blocks_too_long</c> above it.</summary>
    private const int MaxCharacters = 13_000;

    private static readonly string[] BlockTypes = ["header", "section", "context", "actions", "divider", "input", "rich_text"];

    /// <summary>The first broken rule; null when Slack would accept the message.</summary>
    /// <param name="isReply">True for a private reply, whose text may link to a page of the service.</param>
    public static string? FaultIn(JsonElement message, bool isReply = false)
    {
        if (!message.TryGetProperty("text", out var text) || text.GetString() is not { Length: > 0 and <= 4000 } words)
            return "text: 1 to 4000 characters, for notifications";
        if (Unescaped().IsMatch(isReply ? PageLink().Replace(words, "") : words))
            return "text: a mention or link";
        if (!message.TryGetProperty("blocks", out var blocks))
            return null;
        return LengthOf(blocks) > MaxCharacters ? $"blocks: at most {MaxCharacters} characters together" : Blocks(blocks, 50);
    }

    /// <summary>
    /// Whether the second message has another block where the first has rich text. Slack's reference says that rich-text blocks cannot be replaced with
    /// others (<c>block_mismatch</c>), and not how it pairs them, so we take the strictest reading.
    /// </summary>
    public static bool ReplacesRichText(JsonElement message, JsonElement by)
    {
        var (before, after) = (TypesIn(message), TypesIn(by));
        return before.Where((type, at) => type == "rich_text" && after.ElementAtOrDefault(at) != type).Any();
    }

    private static List<string> TypesIn(JsonElement message) => [.. message.GetProperty("blocks").EnumerateArray().Select(block => block.GetProperty("type").GetString()!)];

    public static string? FaultInView(JsonElement view)
    {
        if (view.GetProperty("type").GetString() != "modal")
            return "type";
        return Plain(view.GetProperty("title"), 24) ?? Plain(view.GetProperty("submit"), 24) ?? Plain(view.GetProperty("close"), 24)
            ?? Length(view, "private_metadata", 3000) ?? Length(view, "callback_id", 255) ?? Blocks(view.GetProperty("blocks"), 100);
    }

    /// <summary>The length of all names and texts.</summary>
    private static int LengthOf(JsonElement element) => element.ValueKind switch
    {
        JsonValueKind.Object => element.EnumerateObject().Sum(member => member.Name.Length + LengthOf(member.Value)),
        JsonValueKind.Array => element.EnumerateArray().Sum(LengthOf),
        JsonValueKind.String => element.GetString()!.Length,
        _ => 0,
    };

    private static string? Blocks(JsonElement blocks, int most)
    {
        if (blocks.ValueKind != JsonValueKind.Array || blocks.GetArrayLength() is 0 || blocks.GetArrayLength() > most)
            return $"blocks: 1 to {most}";
        return blocks.EnumerateArray().Select(Block).FirstOrDefault(fault => fault is not null);
    }

    private static string? Block(JsonElement block)
    {
        var type = block.GetProperty("type").GetString()!;
        if (!BlockTypes.Contains(type))
            return $"block type {type}";
        var fault = Length(block, "block_id", 255) ?? type switch
        {
            "header" => Only(block, "type", "block_id", "text") ?? Plain(block.GetProperty("text"), 150),
            "section" => Only(block, "type", "block_id", "text", "fields", "accessory") ?? Section(block),
            "context" => Only(block, "type", "block_id", "elements") ?? Each(block.GetProperty("elements"), 10, element => Text(element, 3000)),
            "actions" => Only(block, "type", "block_id", "elements") ?? Each(block.GetProperty("elements"), 25, Button),
            "rich_text" => Only(block, "type", "block_id", "elements") ?? Each(block.GetProperty("elements"), 1000, RichText),
            "input" => Only(block, "type", "block_id", "label", "element", "optional", "hint") ?? Plain(block.GetProperty("label"), 2000) ?? Element(block.GetProperty("element")),
            _ => Only(block, "type", "block_id"),
        };
        return fault is null ? null : $"{type}: {fault}";
    }

    private static string? Element(JsonElement element) => Length(element, "action_id", 255) ?? element.GetProperty("type").GetString() switch
    {
        "plain_text_input" => Only(element, "type", "action_id", "initial_value", "multiline", "min_length", "max_length", "placeholder") ?? Length(element, "initial_value", 3000),
        "static_select" => Only(element, "type", "action_id", "options", "initial_option", "placeholder") ?? Each(element.GetProperty("options"), 100, Option)
            ?? (element.TryGetProperty("initial_option", out var chosen) ? Initial(element, [chosen]) : null),
        "radio_buttons" => Only(element, "type", "action_id", "options", "initial_option") ?? Each(element.GetProperty("options"), 10, Option)
            ?? (element.TryGetProperty("initial_option", out var selected) ? Initial(element, [selected]) : null),
        "checkboxes" => Only(element, "type", "action_id", "options", "initial_options") ?? Each(element.GetProperty("options"), 10, Option)
            ?? (element.TryGetProperty("initial_options", out var ticked) ? Initial(element, [.. ticked.EnumerateArray()]) : null),
        var type => $"input element {type}",
    };

    private static string? Option(JsonElement option) => Only(option, "text", "value", "description") ?? Plain(option.GetProperty("text"), 75) ?? Length(option, "value", 75);

    /// <summary>Slack takes as chosen only what is exactly one of the options.</summary>
    private static string? Initial(JsonElement element, JsonElement[] chosen) =>
        chosen.Length > 0 && chosen.All(one => element.GetProperty("options").EnumerateArray().Any(option => JsonElement.DeepEquals(option, one))) ? null : "an initial option that is none";

    private static string? RichText(JsonElement element) => element.GetProperty("type").GetString() switch
    {
        "rich_text_section" or "rich_text_quote" or "rich_text_preformatted" => Only(element, "type", "elements") ?? Each(element.GetProperty("elements"), 1000, Run),
        "rich_text_list" when element.GetProperty("style").GetString() is "bullet" or "ordered" =>
            Only(element, "type", "style", "indent", "offset", "elements")
            ?? Each(element.GetProperty("elements"), 1000, item => item.GetProperty("type").GetString() == "rich_text_section" ? RichText(item) : "only sections in a list"),
        var type => $"rich text element {type}",
    };

    /// <summary>Slack shows this text as it is and reads no markup in it, so it is not checked for mentions and links.</summary>
    private static string? Run(JsonElement run)
    {
        var type = run.GetProperty("type").GetString();
        if (type == "date")
            return Only(run, "type", "timestamp", "format", "fallback") ?? (run.GetProperty("timestamp").TryGetInt64(out _) ? Length(run, "format", 100) : "date without a time");
        if (type is not ("text" or "link") || type == "link" && !run.GetProperty("url").GetString()!.StartsWith("http", StringComparison.Ordinal))
            return $"rich text {type}";
        return Only(run, type == "link" ? ["type", "text", "style", "url"] : ["type", "text", "style"]) ?? Length(run, "text", 3000)
            ?? (run.TryGetProperty("style", out var style) ? Only(style, "bold", "italic", "strike", "code") : null);
    }

    private static string? Section(JsonElement section)
    {
        var hasText = section.TryGetProperty("text", out var text);
        var hasFields = section.TryGetProperty("fields", out var fields);
        if (!hasText && !hasFields)
            return "needs text or fields";
        return (hasText ? Text(text, 3000) : null)
            ?? (hasFields ? Each(fields, 10, field => Text(field, 2000)) : null)
            ?? (section.TryGetProperty("accessory", out var accessory) ? Button(accessory) : null);
    }

    private static string? Button(JsonElement button)
    {
        if (button.GetProperty("type").GetString() != "button")
            return "only buttons";
        if (button.TryGetProperty("style", out var style) && style.GetString() is not ("primary" or "danger"))
            return "style";
        return Only(button, "type", "text", "action_id", "url", "value", "style", "confirm", "accessibility_label")
            ?? Plain(button.GetProperty("text"), 75) ?? Length(button, "action_id", 255) ?? Length(button, "value", 2000) ?? Length(button, "url", 3000)
            ?? (button.TryGetProperty("confirm", out var confirm) ? Confirm(confirm) : null);
    }

    private static string? Confirm(JsonElement confirm) =>
        Only(confirm, "title", "text", "confirm", "deny", "style") ?? Plain(confirm.GetProperty("title"), 100) ?? Text(confirm.GetProperty("text"), 300)
        ?? Plain(confirm.GetProperty("confirm"), 30) ?? Plain(confirm.GetProperty("deny"), 30);

    private static string? Plain(JsonElement text, int most) => text.GetProperty("type").GetString() == "plain_text" ? Text(text, most) : "must be plain_text";

    private static string? Text(JsonElement text, int most)
    {
        var type = text.GetProperty("type").GetString();
        if (type is not ("plain_text" or "mrkdwn"))
            return $"text type {type}";
        if (Only(text, type == "mrkdwn" ? ["type", "text", "verbatim"] : ["type", "text", "emoji"]) is { } unknown)
            return unknown;
        var words = text.GetProperty("text").GetString()!;
        if (words.Length is 0 || words.Length > most)
            return $"text of {words.Length} characters where 1 to {most} are allowed";
        if (type == "mrkdwn" && !(text.TryGetProperty("verbatim", out var verbatim) && verbatim.GetBoolean()))
            return "mrkdwn must be verbatim, or names in it are looked up";
        return Unescaped().IsMatch(words) ? "a mention or link" : null;
    }

    private static string? Each(JsonElement array, int most, Func<JsonElement, string?> check) => array.GetArrayLength() is 0 || array.GetArrayLength() > most
        ? $"1 to {most} elements"
        : array.EnumerateArray().Select(check).FirstOrDefault(fault => fault is not null);

    private static string? Only(JsonElement element, params string[] known) =>
        element.EnumerateObject().FirstOrDefault(member => !known.Contains(member.Name)) is { Value.ValueKind: not JsonValueKind.Undefined } unknown ? $"unknown member {unknown.Name}" : null;

    private static string? Length(JsonElement element, string name, int most) =>
        element.TryGetProperty(name, out var value) && value.GetString() is not { Length: > 0 } text || value.ValueKind == JsonValueKind.String && value.GetString()!.Length > most
            ? $"{name}: 1 to {most} characters"
            : null;

    [GeneratedRegex(@"<https://approvals\.example\.com/approvals/[0-9a-f-]{36}>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PageLink();

    /// <summary>The beginning of a mention or a link. A date has the same syntax, and is allowed because our templates write dates.</summary>
    [GeneratedRegex(@"<(?!!date\^\d+\^[^|<>]*\|[^<>]*>)", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Unescaped();
}
