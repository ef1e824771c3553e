using System.Text.Json;
using System.Text.RegularExpressions;

namespace Approvals.Channels.Tests.Discord;

/// <summary>Checks the messages of webhooks against the rules of Discord's reference: members, lengths and counts.</summary>
internal static partial class DiscordRules
{
    private const int MostCharacters = 6000;

    /// <summary>Removes the escapes from a text, as Discord does when it shows a text without markup.</summary>
    public static string Unescaped(string text) => Escaped().Replace(text, "${sign}");

    /// <summary>The first character of everything in the text that Discord would read as markup, a mention, an emoji or a link.</summary>
    public static string SignsIn(string text) => string.Concat(Sign().Matches(Escaped().Replace(text, "\u00b7")).Select(sign => sign.Value.TrimStart()[0]));

    /// <summary>The first broken rule; null when Discord would accept the message, and nothing in its texts could notify people.</summary>
    public static string? FaultIn(JsonElement message)
    {
        if (Only(message, "content", "embeds", "allowed_mentions") is { } unknown)
            return unknown;
        if (!message.TryGetProperty("allowed_mentions", out var mentions) || mentions.GetRawText() != """{"parse":[]}""")
            return "allowed_mentions: texts could notify people";
        return FaultInTexts(message);
    }

    /// <summary>The same for the part of the message that templates write.</summary>
    public static string? FaultInTexts(JsonElement message)
    {
        if (message.TryGetProperty("content", out var content) && content.GetString()!.Length > 2000)
            return "content: at most 2000 characters";
        var embeds = message.GetProperty("embeds").EnumerateArray().ToList();
        if (embeds.Count is 0 or > 10)
            return "embeds: 1 to 10";
        var characters = embeds.Sum(embed => TextsIn(embed).Sum(text => text.Trim().Length));
        return characters > MostCharacters
            ? $"embeds: {characters} characters where {MostCharacters} are allowed"
            : embeds.Select(Embed).FirstOrDefault(fault => fault is not null);
    }

    private static string? Embed(JsonElement embed)
    {
        if (Only(embed, "title", "description", "url", "color", "fields", "footer") is { } unknown)
            return unknown;
        if (embed.TryGetProperty("url", out var url) && !WellFormedUrl().IsMatch(url.GetString()!))
            return "url: Not a well formed URL.";
        if (embed.TryGetProperty("color", out var color) && color.GetInt32() is < 0 or > 0xFFFFFF)
            return "color";
        if (embed.TryGetProperty("footer", out var footer) && (Only(footer, "text") ?? Text(footer, "text", 2048)) is { } below)
            return below;
        return (embed.TryGetProperty("title", out _) ? Text(embed, "title", 256) : null)
            ?? (embed.TryGetProperty("description", out _) ? Text(embed, "description", 4096) : null)
            ?? (embed.TryGetProperty("fields", out var fields) ? Fields(fields) : null);
    }

    private static string? Fields(JsonElement fields) => fields.GetArrayLength() > 25
        ? "fields: at most 25"
        : fields.EnumerateArray().Select(field => Only(field, "name", "value", "inline") ?? Text(field, "name", 256) ?? Text(field, "value", 1024)).FirstOrDefault(fault => fault is not null);

    /// <summary>Discord removes blanks at both ends before it checks the length.</summary>
    private static string? Text(JsonElement element, string name, int most) =>
        element.TryGetProperty(name, out var text) && text.GetString()!.Trim().Length is var length && length > 0 && length <= most ? null : $"{name}: 1 to {most} characters";

    private static IEnumerable<string> TextsIn(JsonElement embed)
    {
        foreach (var member in embed.EnumerateObject())
        {
            if (member.Name is "title" or "description")
                yield return member.Value.GetString()!;
            else if (member.Name == "footer")
                yield return member.Value.GetProperty("text").GetString()!;
            else if (member.Name == "fields")
            {
                foreach (var field in member.Value.EnumerateArray())
                    yield return field.GetProperty("name").GetString() + field.GetProperty("value").GetString();
            }
        }
    }

    private static string? Only(JsonElement element, params string[] known) =>
        element.EnumerateObject().FirstOrDefault(member => !known.Contains(member.Name)) is { Value.ValueKind: not JsonValueKind.Undefined } unknown ? $"unknown member {unknown.Name}" : null;

    /// <summary>Discord's reference does not say which addresses it takes. It refuses hosts without a dot.</summary>
    [GeneratedRegex(@"^https?://[^/:@\[\]]+\.[^/:@\[\]]+(:\d+)?(/|$)", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex WellFormedUrl();

    [GeneratedRegex(@"\\(?<sign>[^0-9A-Za-z\s])", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Escaped();

    [GeneratedRegex(@"[\\`*_~|<>\[\]@]|:(?=\S)|^\s*(\d+\.|[-+]|-?#{1,3})(?=\s|$)", RegexOptions.Multiline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Sign();
}
