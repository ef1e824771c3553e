using Markdig.Extensions.Tables;
using Markdig.Extensions.TaskLists;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting;

/// <summary>
/// Converts Markdown to blocks of text runs, for chats that receive the format separately from the text. These chats read no markup in the text, so
/// nothing is escaped.
/// </summary>
internal static class FormattedText
{
    public static IReadOnlyList<FormattedBlock> Of(MarkdownDocument document) => [.. BlocksIn(document, 0).Where(block => block.Runs.Count > 0)];

    public static FormattedBlock Plain(string text) => new(FormattedKind.Paragraph, 0, 0, [new(text, FormattedStyle.None, null)]);

    private static IEnumerable<FormattedBlock> BlocksIn(ContainerBlock container, int depth) => container.SelectMany(block => BlocksOf(block, depth));

    private static IEnumerable<FormattedBlock> BlocksOf(Block block, int depth) => block switch
    {
        ListBlock list => list.OfType<ListItemBlock>().SelectMany(item => ItemOf(list, item, depth)),
        QuoteBlock quote => BlocksIn(quote, depth).Select(Quoted),
        Table table => table.OfType<TableRow>().Select(RowOf),
        ContainerBlock inner => BlocksIn(inner, depth),
        CodeBlock code => [Block(FormattedKind.Code, [new(code.Lines.ToString(), FormattedStyle.None, null)])],
        ThematicBreakBlock => [Plain("----")],
        HeadingBlock { Inline: { } inlines } => [Block(FormattedKind.Paragraph, RunsIn(inlines, FormattedStyle.Bold, null))],
        LeafBlock { Inline: { } inlines } => [Block(FormattedKind.Paragraph, RunsIn(inlines, FormattedStyle.None, null))],
        _ => [],
    };

    /// <summary>The first paragraph becomes the list item. Further paragraphs follow as blocks of their own.</summary>
    private static List<FormattedBlock> ItemOf(ListBlock list, ListItemBlock item, int depth)
    {
        var blocks = BlocksIn(item, depth + 1).ToList();
        if (blocks is [{ Kind: FormattedKind.Paragraph } first, ..])
            blocks[0] = first with { Kind = list.IsOrdered ? FormattedKind.Numbered : FormattedKind.Bullet, Depth = depth, Number = item.Order };
        return blocks;
    }

    /// <summary>Converts a block to a quote. Because no chat supports lists in quotes, the marks of list items become text.</summary>
    private static FormattedBlock Quoted(FormattedBlock block) =>
        block with { Kind = FormattedKind.Quote, Runs = block.Mark is { } mark ? [new(mark, FormattedStyle.None, null), .. block.Runs] : block.Runs };

    private static FormattedBlock RowOf(TableRow row)
    {
        var cells = row.OfType<TableCell>().Select(cell => BlocksIn(cell, 0).SelectMany(block => block.Runs));
        return Block(FormattedKind.Paragraph, cells.SelectMany((runs, at) => at == 0 ? runs : runs.Prepend(new(" | ", FormattedStyle.None, null))));
    }

    private static FormattedBlock Block(FormattedKind kind, IEnumerable<FormattedRun> runs) => new(kind, 0, 0, Joined(runs));

    private static IEnumerable<FormattedRun> RunsIn(ContainerInline inlines, FormattedStyle style, string? url) => inlines.SelectMany(inline => RunsOf(inline, style, url));

    private static IEnumerable<FormattedRun> RunsOf(Inline inline, FormattedStyle style, string? url) => inline switch
    {
        LinkInline link => LinkOf([.. RunsIn(link, style, null)], link.Url ?? "", style),
        EmphasisInline emphasis => RunsIn(emphasis, style | StyleOf(emphasis), url),
        ContainerInline container => RunsIn(container, style, url),
        LiteralInline literal => [new(literal.Content.ToString(), style, url)],
        CodeInline code => [new(code.Content, style | FormattedStyle.Code, url)],
        AutolinkInline link => LinkOf([new(link.Url, style, null)], link.IsEmail ? "mailto:" + link.Url : link.Url, style),
        LineBreakInline => [new("\n", style, url)],
        TaskList task => [new(task.Checked ? "\u2611" : "\u2610", style, url)],
        _ => [],
    };

    private static FormattedStyle StyleOf(EmphasisInline emphasis) => (emphasis.DelimiterChar, emphasis.DelimiterCount) switch
    {
        ('~', _) => FormattedStyle.Deleted,
        (_, 1) => FormattedStyle.Italic,
        _ => FormattedStyle.Bold,
    };

    /// <summary>Writes a mail address as text after its link text, because not every chat can open a mail program.</summary>
    private static IEnumerable<FormattedRun> LinkOf(IReadOnlyList<FormattedRun> runs, string url, FormattedStyle style)
    {
        var address = new Uri(url);
        if (address.Scheme != Uri.UriSchemeMailto)
            return runs.Count == 0 ? [new(address.AbsoluteUri, style, address.AbsoluteUri)] : runs.Select(run => run with { Url = address.AbsoluteUri });
        var mail = url["mailto:".Length..];
        return string.Concat(runs.Select(run => run.Text)) == mail ? runs : runs.Append(new($" ({mail})", style, null));
    }

    /// <summary>Joins adjacent runs of the same style, and replaces invisible characters by visible marks.</summary>
    private static List<FormattedRun> Joined(IEnumerable<FormattedRun> runs)
    {
        var joined = new List<FormattedRun>();
        foreach (var run in runs.Select(run => run with { Text = SafeText.Lines(run.Text) }).Where(run => run.Text.Length > 0))
        {
            if (joined is [.., var last] && last.Style == run.Style && last.Url == run.Url)
                joined[^1] = last with { Text = last.Text + run.Text };
            else
                joined.Add(run);
        }

        return joined;
    }
}
