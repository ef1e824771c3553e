using System.Globalization;
using Markdig.Extensions.Tables;
using Markdig.Extensions.TaskLists;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting;

/// <summary>
/// Converts Markdown to plain text. It keeps a sign only where the text would have another meaning without it. A subclass overrides the methods for a
/// receiver with markup of its own.
/// </summary>
internal class MarkdownText
{
    public static MarkdownText Plain { get; } = new();

    public string Of(ContainerBlock blocks) => Joined(blocks, "\n\n");

    /// <summary>Writes a text of the author. A subclass escapes it, so that the receiver reads no markup in it.</summary>
    protected virtual string Literal(string text) => text;

    protected virtual string Heading(string text) => text;

    protected virtual string Code(string code) => code;

    protected virtual string CodeBlock(string code) => Indented(code, "    ", "    ");

    /// <param name="sign">The Markdown character of the emphasis, such as <c>*</c>.</param>
    /// <param name="count">How many of these characters are on each side.</param>
    /// <param name="text">The converted text without the emphasis.</param>
    protected virtual string Emphasis(char sign, int count, string text) => sign == '~' ? $"[deleted: {text}]" : text;

    /// <param name="text">The converted text without the link.</param>
    /// <param name="url">A web address, or a mail address with <c>mailto:</c>.</param>
    protected virtual string Link(string text, string url) => text == url || "mailto:" + text == url ? text : $"{text} ({url})".TrimStart();

    private string Joined(ContainerBlock blocks, string separator) => string.Join(separator, blocks.Select(Of).Where(text => text.Length > 0));

    private string Of(Block block) => block switch
    {
        ListBlock list => string.Join(list.IsLoose ? "\n\n" : "\n", list.OfType<ListItemBlock>().Select(item => ItemOf(list, item))),
        QuoteBlock quote => Indented(Of((ContainerBlock)quote), "> ", "> "),
        Table table => string.Join('\n', table.OfType<TableRow>().Select(row => string.Join(" | ", row.OfType<TableCell>().Select(cell => Joined(cell, " "))))),
        ContainerBlock container => Of(container),
        CodeBlock code => CodeBlock(code.Lines.ToString()),
        ThematicBreakBlock => "----",
        HeadingBlock { Inline: { } inlines } => Heading(Of(inlines)),
        LeafBlock { Inline: { } inlines } => Of(inlines),
        _ => "",
    };

    private string ItemOf(ListBlock list, ListItemBlock item)
    {
        var mark = list.IsOrdered ? string.Create(CultureInfo.InvariantCulture, $"{item.Order}. ") : "- ";
        return Indented(Joined(item, list.IsLoose ? "\n\n" : "\n"), mark, new string(' ', mark.Length));
    }

    private static string Indented(string text, string first, string others) =>
        string.Join('\n', text.Split('\n').Select((line, at) => ((at == 0 ? first : others) + line).TrimEnd()));

    private string Of(ContainerInline inlines) => string.Concat(inlines.Select(Of));

    private string Of(Inline inline) => inline switch
    {
        LinkInline link => Link(Of((ContainerInline)link), link.Url ?? ""),
        EmphasisInline emphasis => Emphasis(emphasis.DelimiterChar, emphasis.DelimiterCount, Of((ContainerInline)emphasis)),
        ContainerInline container => Of(container),
        LiteralInline literal => Literal(literal.Content.ToString()),
        CodeInline code => Code(code.Content),
        AutolinkInline link => Link(Literal(link.Url), link.IsEmail ? "mailto:" + link.Url : link.Url),
        LineBreakInline => "\n",
        TaskList task => task.Checked ? "[x]" : "[ ]",
        _ => "",
    };
}
