using System.Net;
using System.Text;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Extensions.Tables;
using Markdig.Renderers;
using Markdig.Renderers.Html;
using Markdig.Renderers.Html.Inlines;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Web.Guide;

/// <summary>
/// Converts a document to the HTML of its page and to the sections that are searched. Headings have the same anchors as on GitHub. HTML in a document stays as it
/// is, because the documents are our own.
/// </summary>
internal static class GuideMarkdown
{
    private static readonly MarkdownPipeline Pipeline = new MarkdownPipelineBuilder().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).UsePipeTables().UseAutoLinks().Build();

    public static MarkdownDocument Parse(string text)
    {
        var document = Markdown.Parse(text, Pipeline);
        // In a table a bar inside of code is escaped on GitHub, and Markdig shows the backslash.
        foreach (var code in document.Descendants<Table>().SelectMany(table => table.Descendants<CodeInline>()))
            code.Content = code.Content.Replace("\\|", "|", StringComparison.Ordinal);
        // Comments, such as the markers around generated tables, are for authors.
        foreach (var comment in document.Descendants<HtmlBlock>().Where(block => block.Type == HtmlBlockType.Comment).ToList())
            comment.Parent!.Remove(comment);
        return document;
    }

    /// <summary>The text below each heading up to the next one, in the order of the document.</summary>
    public static IReadOnlyList<GuideSection> SectionsOf(MarkdownDocument document)
    {
        var sections = new List<GuideSection>();
        var text = new StringBuilder();
        HeadingBlock? above = null;
        foreach (var block in document)
        {
            if (block is HeadingBlock heading)
            {
                Add();
                above = heading;
            }
            else
            {
                text.Append(TextOf(block)).Append(' ');
            }
        }

        Add();
        return sections;

        void Add()
        {
            if (above is not null)
                sections.Add(new GuideSection(above.GetAttributes().Id!, above.Level, TextOf(above), text.ToString().Trim()));
            text.Clear();
        }
    }

    /// <summary>The text without its format, on one line.</summary>
    public static string TextOf(MarkdownObject whole)
    {
        var text = new StringBuilder();
        Append(whole);
        return string.Join(' ', text.ToString().Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

        void Append(MarkdownObject part)
        {
            _ = part switch
            {
                LiteralInline literal => text.Append(literal.Content.AsSpan()),
                CodeInline code => text.Append(code.Content),
                AutolinkInline link => text.Append(link.Url),
                HtmlEntityInline entity => text.Append(entity.Transcoded.AsSpan()),
                CodeBlock code => text.Append(' ').Append(code.Lines.ToString()),
                Block or LineBreakInline => text.Append(' '),
                _ => text,
            };
            IEnumerable<MarkdownObject> children = part switch
            {
                LeafBlock { Inline: { } inlines } => inlines,
                ContainerInline inlines => inlines,
                ContainerBlock blocks => blocks,
                _ => [],
            };
            foreach (var child in children)
                Append(child);
        }
    }

    /// <param name="path">The path of the document, from which its links are relative.</param>
    public static string ToHtml(MarkdownDocument document, string path, GuideAddresses addresses)
    {
        foreach (var heading in document.Descendants<HeadingBlock>())
            LinkToItself(heading);
        foreach (var code in document.Descendants<CodeInline>().Where(code => code.Parent is not LinkInline).ToList())
            LinkPrintedPath(code, addresses);
        using var writer = new StringWriter();
        var renderer = new HtmlRenderer(writer) { LinkRewriter = link => addresses.Find(path, link) ?? link };
        Pipeline.Setup(renderer);
        renderer.ObjectRenderers.Replace<CodeBlockRenderer>(new GuideCodeRenderer());
        renderer.ObjectRenderers.Replace<HtmlTableRenderer>(new ScrollingTableRenderer());
        renderer.ObjectRenderers.Replace<LinkInlineRenderer>(new GuideLinkRenderer(path, addresses));
        renderer.Render(document);
        return writer.ToString();
    }

    private static void LinkToItself(HeadingBlock heading)
    {
        heading.Inline!.FirstChild!.InsertBefore(new HtmlInline($"<a href=\"#{heading.GetAttributes().Id}\">"));
        heading.Inline.AppendChild(new HtmlInline("</a>"));
    }

    /// <summary>A package's README is also shown by its registry, so it prints paths on the server instead of relative links.</summary>
    private static void LinkPrintedPath(CodeInline code, GuideAddresses addresses)
    {
        if (addresses.FindPrinted(code.Content) is not { } url)
            return;
        code.InsertBefore(new HtmlInline($"<a href=\"{WebUtility.HtmlEncode(url)}\">"));
        code.InsertAfter(new HtmlInline("</a>"));
    }

    private sealed class ScrollingTableRenderer : HtmlTableRenderer
    {
        protected override void Write(HtmlRenderer renderer, Table table)
        {
            renderer.Write("<div class=\"scroll\" tabindex=\"0\" role=\"group\" aria-label=\"Table\">");
            base.Write(renderer, table);
            renderer.Write("</div>");
        }
    }

    private sealed class GuideLinkRenderer(string path, GuideAddresses addresses) : LinkInlineRenderer
    {
        protected override void Write(HtmlRenderer renderer, LinkInline link)
        {
            if (link.IsImage)
            {
                WritePicture(renderer, link);
            }
            else if (addresses.Find(path, link.Url!) is not null)
            {
                base.Write(renderer, link);
            }
            else
            {
                // The reader sees which file of the repository it is.
                renderer.Write("<span title=\"").WriteEscape(GuideAddresses.Resolve(path, link.Url!)!.Value.Path).Write("\">");
                renderer.WriteChildren(link);
                renderer.Write("</span>");
            }
        }

        /// <summary>A picture of a page in the light theme has a twin in the dark theme, which is shown to readers who use that.</summary>
        private void WritePicture(HtmlRenderer renderer, LinkInline picture)
        {
            picture.GetAttributes().AddPropertyIfNotExist("loading", "lazy");
            renderer.Write("<picture>");
            if (picture.Url!.Contains("-light.", StringComparison.Ordinal) && addresses.Find(path, picture.Url.Replace("-light.", "-dark.", StringComparison.Ordinal)) is { } dark)
                renderer.Write("<source media=\"(prefers-color-scheme: dark)\" srcset=\"").WriteEscape(dark).Write("\">");
            base.Write(renderer, picture);
            renderer.Write("</picture>");
        }
    }
}
