using System.Buffers;
using System.Text.RegularExpressions;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Discord;

/// <summary>
/// Writes Discord's dialect of Markdown. It has fewer signs than other dialects. It also has signs for mentions, emoji and hidden text, which must be
/// escaped with a backslash.
/// </summary>
internal sealed partial class DiscordMarkdown : MarkdownText
{
    private const string CodeFence = "```";

    private static readonly SearchValues<char> Signs = SearchValues.Create("\\`*_~|<>[]@:.-+#");

    private static readonly DiscordMarkdown Instance = new();

    /// <summary>Converts Markdown to at most <paramref name="max"/> characters, including markup and URLs, which Discord counts.</summary>
    public static string From(string markdown, int max) =>
        Markdown.ToDialect(markdown, max, Instance) ?? Escape(TextLimit.Cut(SafeText.Lines(markdown), max, LengthOf));

    /// <summary>Escapes a text, so that Discord shows exactly this text and no links, mentions or emoji.</summary>
    public static string Escape(string text) => Sign().Replace(text, @"\$0");

    /// <summary>The longest length of the escaped text, wherever it is cut.</summary>
    public static int LengthOf(string text)
    {
        var length = text.Length;
        foreach (var c in text)
            length += Signs.Contains(c) ? 1 : 0;
        return length;
    }

    /// <summary>Writes a text as a code block, or as escaped text if it would end the block.</summary>
    public static string Verbatim(string text) => Instance.CodeBlock(text);

    protected override string Literal(string text) => Escape(SafeText.Lines(text));

    protected override string Heading(string text) => "### " + text.ReplaceLineEndings(" ");

    /// <summary>Writes code that contains a backtick as plain text, because the backtick would end the code.</summary>
    protected override string Code(string code) => code.Contains('`', StringComparison.Ordinal) ? Literal(code) : $"`{SafeText.Lines(code)}`";

    protected override string CodeBlock(string code) =>
        code.Contains(CodeFence, StringComparison.Ordinal) ? Literal(code) : $"{CodeFence}\n{SafeText.Lines(code)}\n{CodeFence}";

    protected override string Emphasis(char sign, int count, string text)
    {
        var marks = new string(sign == '~' ? '~' : '*', count);
        return marks + text + marks;
    }

    /// <summary>Writes the address in angle brackets, because then Discord shows no preview of the page.</summary>
    protected override string Link(string text, string url)
    {
        var address = new Uri(url);
        if (address.Scheme == Uri.UriSchemeMailto)
            return base.Link(text, Literal(url["mailto:".Length..]));
        return text.Length == 0 || text == Literal(url) ? $"<{address.AbsoluteUri}>" : $"[{text}](<{address.AbsoluteUri}>)";
    }

    /// <summary>
    /// Matches the signs to escape: those with a meaning in any place; a colon before an address or the name of an emoji; and the start of a list or
    /// a heading, which is a number with a dot, a dash, a plus or a hash. These also match at the end of the text, because another text may follow.
    /// </summary>
    [GeneratedRegex(@"[\\`*_~|<>\[\]@]|:(?!\s)|(?<!\D)\.(?!\S)|[-+#](?![^\s#])", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Sign();
}
