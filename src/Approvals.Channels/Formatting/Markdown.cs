using System.Globalization;
using System.Text;
using Approvals.Channels.Formatting.Parsing;
using Approvals.Common.Text;
using Approvals.Facts.Offers;
using Markdig;
using Markdig.Extensions.Tables;
using Markdig.Extensions.TaskLists;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Renderers.Html;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting;

/// <summary>
/// Converts a requester's Markdown to safe HTML and to other formats. HTML in the text is shown as text. Links lead only to web and mail addresses,
/// and send no referrer. Images become links, because loading an image would tell its server who reads the text. Pages and mails use the same rules.
/// </summary>
public static class Markdown
{
    private const int MaxTableCells = 5_000;

    /// <summary>Characters. Markdig's time for a text full of asterisks grows with the square of its length.</summary>
    private const int MaxFormatted = 64 * 1024;

    /// <summary>Markdig's time for a paragraph grows with its length times the number of its characters that can start emphasis or a link.</summary>
    private const long MaxInlineWork = 50_000_000;

    /// <summary>Markdig writes no HTML of what is nested more than 128 times.</summary>
    private const int MaxDepth = 100;

    /// <summary>How many characters a line of a page counts for, when a long text is cut.</summary>
    private const int CharactersOfLine = 80;

    private const int MinCharacters = 20;
    private const int LongestPerCharacter = 3;

    /// <summary>What a text run counts beside its text, because the JSON around it counts for the size of a message too.</summary>
    private const int RunOverhead = 10;

    /// <summary>
    /// Converts a text to HTML for a page. Of a long text the page shows the start, however the text is built, and the reader can open the whole. The whole is
    /// null for a text that fits.
    /// </summary>
    /// <param name="lines">About how many lines the start may have.</param>
    public static (string Start, string? Whole) Fold(string text, int lines)
    {
        var (document, pipeline) = Parse(text);
        var whole = MarkHidden(Render(document, pipeline));
        if (MarkdownExcerpt.Shorten(document, lines * CharactersOfLine, lines))
            return (whole, null);
        // A heading says nothing without the text below it, nor does the head of a table.
        while (document is [_, .., HeadingBlock or Table { Count: 1 }])
            document.RemoveAt(document.Count - 1);
        return (MarkHidden(Render(document, pipeline)), whole);
    }

    /// <summary>
    /// Converts the first <paramref name="max"/> characters to HTML for a mail. Invisible characters become marks such as <c>[U+202E]</c>.
    /// </summary>
    public static string ToHtml(string text, int max)
    {
        var (document, pipeline) = Parse(text);
        Shorten(document, text, max);
        // Because mail programs remove form elements, we write check boxes as characters.
        foreach (var task in document.Descendants<TaskList>().ToList())
            task.ReplaceBy(new LiteralInline(task.Checked ? "\u2611" : "\u2610"));
        return HiddenCharacters.Mark(Render(document, pipeline));
    }

    /// <summary>Separates the text that the conversions display from the text that they hide.</summary>
    public static DescriptionParts Split(string text) => DescriptionReader.Read(Read(text, PipelineFor(text)));

    /// <summary>Converts the first <paramref name="max"/> characters to plain text.</summary>
    public static string ToText(string text, int max)
    {
        var (document, _) = Parse(text);
        Shorten(document, text, max);
        return MarkdownText.Plain.Of(document);
    }

    /// <summary>Converts the text to a receiver's dialect, in at most <paramref name="max"/> characters including markup.</summary>
    /// <returns>Null if a single URL is longer than the limit, or if the text shows nothing.</returns>
    internal static string? ToDialect(string text, int max, MarkdownText dialect)
    {
        var (document, _) = Parse(text);
        for (var characters = max; characters > MinCharacters; characters = characters * 3 / 4)
        {
            Shorten(document, text, characters);
            var written = dialect.Of(document);
            if (written.Length <= max && written.Length > 0)
                return written;
        }

        return null;
    }

    /// <summary>
    /// Converts the first <paramref name="max"/> characters to blocks, for chats that receive the format separately from the text.
    /// </summary>
    internal static IReadOnlyList<FormattedBlock> ToBlocks(string text, int max)
    {
        var (document, _) = Parse(text);
        for (var characters = max; characters > MinCharacters; characters = characters * 3 / 4)
        {
            Shorten(document, text, characters);
            var blocks = FormattedText.Of(document);
            // Addresses of links and marks for invisible characters make the result longer than the text, so we limit its length too.
            if (blocks.Count > 0 && blocks.Sum(block => block.Runs.Sum(run => run.Text.Length + (run.Url?.Length ?? 0) + RunOverhead)) <= max * LongestPerCharacter)
                return blocks;
        }

        return [FormattedText.Plain(TextLimit.Cut(SafeText.Lines(text), max))];
    }

    /// <summary>An ellipsis alone would not tell whoever decides in the message how much they have not read.</summary>
    private static void Shorten(MarkdownDocument document, string text, int max)
    {
        if (MarkdownExcerpt.Shorten(document, max))
            return;
        var note = string.Create(CultureInfo.InvariantCulture, $"This text is truncated. Open the request to see all {text.Length:N0} characters.");
        document.Add(new ParagraphBlock { Inline = new ContainerInline().AppendChild(new LiteralInline(note)) });
    }

    private static (MarkdownDocument Document, MarkdownPipeline Pipeline) Parse(string text)
    {
        var pipeline = PipelineFor(text);
        var document = Read(text, pipeline);
        // The text follows the page's own heading, so its headings start at level 2. We skip no level, because screen readers rely on that.
        var above = 1;
        foreach (var heading in document.Descendants<HeadingBlock>())
            above = heading.Level = Math.Clamp(heading.Level + 1, 2, Math.Min(6, above + 1));
        foreach (var lineBreak in document.Descendants<LineBreakInline>())
            lineBreak.IsHard = true;
        foreach (var link in document.Descendants<LinkInline>())
            link.IsImage = false;
        foreach (var link in document.Descendants<Inline>().Where(inline => inline is LinkInline or AutolinkInline))
            link.GetAttributes().AddProperty("rel", "nofollow noopener noreferrer");
        return (document, pipeline);
    }

    /// <summary>
    /// Because Markdig fills every row up to the widest one, a table of a few kilobytes could become a page of many megabytes. So we read large
    /// tables as text.
    /// </summary>
    private static MarkdownPipeline PipelineFor(string text) => MayHaveTables(text) ? MarkdownDialect.WithTables : MarkdownDialect.WithoutTables;

    /// <summary>
    /// Reads a text that is too long, too intricate or nested too deeply as code. An error would let a requester keep everybody from the page on which they vote.
    /// </summary>
    private static MarkdownDocument Read(string text, MarkdownPipeline pipeline)
    {
        try
        {
            if (text.Length <= MaxFormatted && HasFewDelimiters(text) && Markdig.Markdown.Parse(text, pipeline) is { } document && IsWithin(MaxDepth, document))
                return document;
        }
        catch (ArgumentException)
        {
            // Markdig throws it for blocks that are nested more than 128 times.
        }

        return new MarkdownDocument { new CodeBlock(new IndentedCodeBlockParser()) { Lines = new StringLineGroup(text), Span = new SourceSpan(0, text.Length - 1) } };
    }

    /// <summary>It takes little time to find the paragraphs. Code blocks have no inline content, so they cost nothing.</summary>
    private static bool HasFewDelimiters(string text)
    {
        return WorkFor(text) <= MaxInlineWork || Markdig.Markdown.Parse(text, MarkdownDialect.OnlyBlocks).Descendants<LeafBlock>()
            .Sum(block => WorkFor(string.Concat(block.Inline?.OfType<LiteralInline>().Select(literal => literal.Content.ToString()) ?? []))) <= MaxInlineWork;

        static long WorkFor(string part) => (long)part.Length * part.Count(character => character is '*' or '_' or '~' or '[' or '(');
    }

    private static bool IsWithin(int depth, ContainerBlock blocks) => depth > 0 && blocks.All(block => block switch
    {
        ContainerBlock inner => IsWithin(depth - 1, inner),
        LeafBlock { Inline: { } inlines } => IsWithin(depth - 1, inlines),
        _ => true,
    });

    private static bool IsWithin(int depth, ContainerInline inlines) =>
        depth > 0 && inlines.All(inline => inline is not ContainerInline inner || IsWithin(depth - 1, inner));

    private static bool MayHaveTables(string text)
    {
        var (widest, rows) = (0L, 0L);
        foreach (var line in text.AsSpan().EnumerateLines())
        {
            if (line.Count('|') is > 0 and var bars)
                (widest, rows) = (Math.Max(widest, bars + 1), rows + 1);
        }

        return widest * rows <= MaxTableCells;
    }

    private static string Render(MarkdownDocument document, MarkdownPipeline pipeline)
    {
        using var writer = new StringWriter();
        var renderer = new Markdig.Renderers.HtmlRenderer(writer);
        pipeline.Setup(renderer);
        renderer.Render(document);
        return writer.ToString();
    }

    /// <summary>
    /// Replaces invisible characters by marks in a frame. We do this in the finished HTML, because such characters also occur in code,
    /// in addresses and in the titles of links.
    /// </summary>
    private static string MarkHidden(string html)
    {
        if (!HiddenCharacters.Any(html))
            return html;
        var marked = new StringBuilder(html.Length + 64);
        for (var at = 0; at < html.Length;)
        {
            // Because the renderer writes < and > in texts and attributes as entities, each of these characters here starts or ends a tag.
            var isTag = html[at] == '<';
            var next = html.IndexOf(isTag ? '>' : '<', at);
            var end = next < 0 ? html.Length : isTag ? next + 1 : next;
            if (isTag)
                marked.Append(HiddenCharacters.Mark(html[at..end]));
            else
                marked.AppendJoin("", HiddenCharacters.Runs(html[at..end]).Select(run => run.IsHidden ? $"<span class=\"hidden-character\">{run.Text}</span>" : run.Text));
            at = end;
        }

        return marked.ToString();
    }
}
