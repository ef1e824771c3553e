using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Teams;

/// <summary>
/// Writes formatted text as elements of an Adaptive Card. We use a TextRun, because Teams reads Markdown in a TextBlock and no markup in a TextRun.
/// </summary>
public static partial class TeamsRichText
{
    /// <summary>How much of a card the elements of one text may take, so that the facts beside it have room.</summary>
    private const int MaxBytes = 10_000;

    /// <summary>The first <paramref name="max"/> characters of Markdown as elements, or fewer if their format takes too much of the card.</summary>
    public static string Of(string markdown, int max)
    {
        for (var characters = max; ; characters = characters * 3 / 4)
        {
            var elements = Of(Markdown.ToBlocks(markdown, characters));
            if (characters < max / 10 || TeamsCardSize.Of(elements) <= MaxBytes)
                return elements;
        }
    }

    /// <summary>Teams collapses white space, so indentation and alignment are written as no-break spaces.</summary>
    public static string KeepSpaces(string code) =>
        Indentation().Replace(code.Replace("\t", "    ", StringComparison.Ordinal), spaces => new string('\u00a0', spaces.Length));

    [GeneratedRegex("^ +| {2,}", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex Indentation();

    /// <summary>The elements, with commas between them.</summary>
    private static string Of(IReadOnlyList<FormattedBlock> blocks) => string.Join(',', blocks.Select((block, at) => Element(block, isFirst: at == 0).ToJsonString()));

    private static JsonObject Element(FormattedBlock block, bool isFirst)
    {
        var runs = block.Runs.Select(run =>
            RunOf(block.Kind == FormattedKind.Code ? run with { Text = KeepSpaces(run.Text), Style = FormattedStyle.Code } : run));
        // A RichTextBlock has neither lists nor quotes, so we write their marks as text.
        if ((block.Kind == FormattedKind.Quote ? "> " : block.Mark) is { } mark)
            runs = runs.Prepend(RunOf(new(mark, FormattedStyle.None, null)));
        var element = new JsonObject { ["type"] = "RichTextBlock", ["inlines"] = new JsonArray([.. runs]) };
        if (!isFirst && block.Mark is not null)
            element["spacing"] = "None";
        return element;
    }

    private static JsonObject RunOf(FormattedRun run)
    {
        var element = new JsonObject { ["type"] = "TextRun", ["text"] = run.Text };
        if (run.Style.HasFlag(FormattedStyle.Bold))
            element["weight"] = "Bolder";
        if (run.Style.HasFlag(FormattedStyle.Italic))
            element["italic"] = true;
        if (run.Style.HasFlag(FormattedStyle.Deleted))
            element["strikethrough"] = true;
        if (run.Style.HasFlag(FormattedStyle.Code))
            element["fontType"] = "Monospace";
        if (run.Url is not null)
            element["selectAction"] = new JsonObject { ["type"] = "Action.OpenUrl", ["url"] = run.Url };
        return element;
    }
}
