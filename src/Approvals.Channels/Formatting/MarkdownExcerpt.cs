using Markdig.Extensions.Tables;
using Markdig.Helpers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting;

/// <summary>
/// Shortens a document. We shorten it after parsing, because a cut in the source could leave half of a link, a table or a code block, whose signs
/// would then be shown as text.
/// </summary>
internal sealed class MarkdownExcerpt
{
    private int left;
    private int lines;

    private MarkdownExcerpt(int max, int lines) => (left, this.lines) = (max, lines);

    /// <summary>
    /// Removes everything after the first <paramref name="max"/> characters of text, or after so many lines. An ellipsis stands where a text is cut.
    /// </summary>
    /// <returns>False if something was removed.</returns>
    public static bool Shorten(MarkdownDocument document, int max, int lines = int.MaxValue) => new MarkdownExcerpt(max, lines).Fits(document);

    private bool Fits(Block block) => block switch
    {
        // It shows nothing.
        LinkReferenceDefinitionGroup => true,
        ContainerBlock container => Fits(container),
        CodeBlock code => Fits(code),
        LeafBlock { Inline: { } inlines } => Fits(inlines),
        _ => true,
    };

    private bool Fits(ContainerBlock blocks)
    {
        for (var at = 0; at < blocks.Count; at++)
        {
            var begins = !IsLine(blocks[at]) || lines-- > 0;
            if (begins && Fits(blocks[at]))
                continue;
            // A container that lost everything goes too, such as an item of a list.
            var kept = begins && blocks[at] is not ContainerBlock { Count: 0 } ? at + 1 : at;
            while (blocks.Count > kept)
                blocks.RemoveAt(blocks.Count - 1);
            return false;
        }

        return true;
    }

    /// <summary>The cells of a row stand beside each other, so the row is the line.</summary>
    private static bool IsLine(Block block) => block is TableRow or LeafBlock { Parent: not TableCell };

    /// <summary>The first line of the code was counted with its block.</summary>
    private bool Fits(CodeBlock code)
    {
        var text = code.Lines.ToString();
        var rows = text.Split('\n');
        if (rows.Length - 1 > lines)
            left = Math.Min(left, string.Join('\n', rows.Take(lines + 1)).Length + 1);
        lines -= rows.Length - 1;
        return Fits(text, cut => code.Lines = new StringLineGroup(cut));
    }

    private bool Fits(ContainerInline inlines)
    {
        for (var inline = inlines.FirstChild; inline is not null; inline = inline.NextSibling)
        {
            if (Fits(inline))
                continue;
            while (inline.NextSibling is { } next)
                next.Remove();
            return false;
        }

        return true;
    }

    private bool Fits(Inline inline) => inline switch
    {
        ContainerInline container => Fits(container),
        LiteralInline literal => Fits(literal.Content.ToString(), cut => literal.Content = new StringSlice(cut)),
        CodeInline code => Fits(code.Content, cut => code.Content = cut),
        LineBreakInline => lines-- > 0,
        _ => true,
    };

    private bool Fits(string text, Action<string> replace)
    {
        if (text.Length <= left)
        {
            left -= text.Length;
            return true;
        }

        replace(TextLimit.Cut(text, Math.Max(left, 1)));
        return false;
    }
}
