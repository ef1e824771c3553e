using System.Text.Json.Nodes;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Slack;

/// <summary>
/// Writes formatted text as a <c>rich_text</c> block of Slack. We do not use mrkdwn, because it has no escape for a star, an underscore or the name
/// of an emoji.
/// </summary>
public static class SlackRichText
{
    /// <summary>Slack accepts at most 3,000 characters in one text element.</summary>
    private const int MaxRun = 2_900;

    public static string Of(IReadOnlyList<FormattedBlock> blocks)
    {
        var elements = new JsonArray();
        FormattedBlock? previous = null;
        foreach (var block in blocks)
        {
            if (previous is not null && IsSameText(previous, block))
                Add(elements, block.Runs.Prepend(new("\n\n", FormattedStyle.None, null)).SelectMany(Split).Select(RunOf));
            else if (previous is not null && IsSameList(previous, block))
                Add(elements, [Element("rich_text_section", block.Runs)]);
            else
                elements.Add(ElementOf(block));
            previous = block;
        }

        return new JsonObject { ["type"] = "rich_text", ["elements"] = elements }.ToJsonString();
    }

    private static bool IsSameText(FormattedBlock previous, FormattedBlock block) => (previous.Kind, block.Kind) == (FormattedKind.Paragraph, FormattedKind.Paragraph);

    private static bool IsSameList(FormattedBlock previous, FormattedBlock block) =>
        block.Mark is not null && previous.Kind == block.Kind && previous.Depth == block.Depth && (block.Kind == FormattedKind.Bullet || block.Number == previous.Number + 1);

    private static void Add(JsonArray elements, IEnumerable<JsonObject> more)
    {
        var last = elements[^1]!["elements"]!.AsArray();
        foreach (var element in more)
            last.Add(element);
    }

    private static JsonObject ElementOf(FormattedBlock block) => block.Kind switch
    {
        FormattedKind.Bullet or FormattedKind.Numbered => ListFrom(block),
        FormattedKind.Quote => Element("rich_text_quote", block.Runs),
        FormattedKind.Code => Element("rich_text_preformatted", block.Runs),
        _ => Element("rich_text_section", block.Runs),
    };

    private static JsonObject ListFrom(FormattedBlock first)
    {
        var list = new JsonObject { ["type"] = "rich_text_list", ["style"] = first.Kind == FormattedKind.Numbered ? "ordered" : "bullet", ["indent"] = first.Depth };
        if (first.Kind == FormattedKind.Numbered && first.Number > 1)
            list["offset"] = first.Number - 1;
        list["elements"] = new JsonArray(Element("rich_text_section", first.Runs));
        return list;
    }

    private static JsonObject Element(string type, IEnumerable<FormattedRun> runs) =>
        new() { ["type"] = type, ["elements"] = new JsonArray([.. runs.SelectMany(Split).Select(RunOf)]) };

    private static IEnumerable<FormattedRun> Split(FormattedRun run)
    {
        var text = run.Text;
        for (var start = 0; start < text.Length;)
        {
            var end = Math.Min(text.Length, start + MaxRun);
            if (end < text.Length && char.IsLowSurrogate(text[end]))
                end++;
            yield return run with { Text = text[start..end] };
            start = end;
        }
    }

    private static JsonObject RunOf(FormattedRun run)
    {
        var element = run.Url is null ? new JsonObject { ["type"] = "text" } : new JsonObject { ["type"] = "link", ["url"] = run.Url };
        element["text"] = run.Text;
        var style = new JsonObject();
        foreach (var (flag, name) in new[] { (FormattedStyle.Bold, "bold"), (FormattedStyle.Italic, "italic"), (FormattedStyle.Deleted, "strike"), (FormattedStyle.Code, "code") })
        {
            if (run.Style.HasFlag(flag))
                style[name] = true;
        }

        if (style.Count > 0)
            element["style"] = style;
        return element;
    }
}
