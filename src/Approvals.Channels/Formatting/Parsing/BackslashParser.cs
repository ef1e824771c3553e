using System.Text.RegularExpressions;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Parsers.Inlines;
using Markdig.Syntax;

namespace Approvals.Channels.Formatting.Parsing;

/// <summary>
/// Reads a backslash as an escape only before a sign that could be markup. It stays in a Windows path, in a regular expression and at the
/// end of a line.
/// </summary>
internal sealed partial class BackslashParser : EscapeInlineParser
{
    /// <summary>How many characters we read on each side of a backslash, so that the time per backslash is limited.</summary>
    private const int Reach = 128;

    private const string Markup = "\\`*_~[]<>&#";
    private const string Spaces = " \t\r\n";
    private const string Punctuation = @"!-/:-@\[-`{-~";

    public override bool Match(InlineProcessor processor, ref StringSlice slice) =>
        IsEscape(processor.Block, slice) && base.Match(processor, ref slice);

    private static bool IsEscape(LeafBlock? block, StringSlice slice)
    {
        var before = slice.Text.AsSpan(Math.Max(0, slice.Start - Reach)..slice.Start);
        var rest = slice.AsSpan()[..Math.Min(Reach, slice.Length)];
        var wordStart = before[(before.LastIndexOfAny(Spaces) + 1)..];
        var wordEnd = rest.IndexOfAny(Spaces) is >= 0 and var end ? rest[..end] : rest;
        // The MCP proxy quotes an agent's reason, and escapes all punctuation in it.
        if (block?.Parent is QuoteBlock && wordEnd.Length > 1 && FullyEscaped().IsMatch(wordEnd) && !UnescapedSign().IsMatch(wordStart))
            return true;
        var word = string.Concat(wordStart, wordEnd);
        var line = before[(before.LastIndexOf('\n') + 1)..];
        if (PathOrPattern().IsMatch(word) || Drive().IsMatch(line))
            return false;
        // A bar is markup only in a table row, which starts with a bar or has a bar between spaces.
        if (wordEnd is [_, '|', ..])
            return (line is ['|', ..] && line.Length < Reach) || line.Contains(" | ", StringComparison.Ordinal);
        return (wordEnd is [_, var sign, ..] && Markup.Contains(sign, StringComparison.Ordinal)) || EscapedListMark().IsMatch(word);
    }

    /// <summary>The last backslash can lack its sign, because the word is cut at <see cref="Reach"/>.</summary>
    [GeneratedRegex($@"^(\\[{Punctuation}]|[^{Punctuation}])*\\?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex FullyEscaped();

    [GeneratedRegex($@"[^\\][{Punctuation}-[\\]]", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex UnescapedSign();

    /// <summary>
    /// Matches a single backslash before a letter or digit, a network path, a drive, and a wildcard such as <c>logs\*.txt</c>.
    /// </summary>
    [GeneratedRegex(@"(?<!\\)\\[\p{L}\d]|^\W?\\\\\w|\b[A-Za-z]:\\(?!\\)|[\w*.%]\\\*\.\w", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex PathOrPattern();

    /// <summary>A path that starts with a drive can contain spaces.</summary>
    [GeneratedRegex(@"\b[A-Za-z]:\\\w", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Drive();

    [GeneratedRegex(@"^(\d+\\[.)]|\\[-+=]+)$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex EscapedListMark();
}
