using System.Text.RegularExpressions;
using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Parsers.Inlines;
using Markdig.Syntax.Inlines;

namespace Approvals.Channels.Formatting.Parsing;

/// <summary>
/// Lets emphasis open only at the start of a word and close only at the end of a word. Other marks belong to a number, a path or a name,
/// and stay.
/// </summary>
internal sealed partial class WordEmphasisParser : EmphasisInlineParser
{
    /// <summary>The punctuation that can come between a space and an opening mark.</summary>
    private const string Leading = "([{\"'>*_~";

    /// <summary>The punctuation that can come between a closing mark and a space.</summary>
    private const string Trailing = ")]}\"'.,;:!?*_~";

    /// <summary>Bold and italic together take three marks. A longer run masks a value or draws a line.</summary>
    private const int MostMarks = 3;

    /// <summary>How many characters we read on each side of a mark, so that the time per mark is limited.</summary>
    private const int Reach = 64;

    public WordEmphasisParser()
    {
        CjkFriendlyEmphasis = true;
        EmphasisDescriptors.Add(new EmphasisDescriptor('~', 2, 2, enableWithinWord: true));
    }

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        var start = slice.Start;
        if (!base.Match(processor, ref slice))
            return false;
        var delimiter = (EmphasisDelimiterInline)processor.Inline!;
        var before = slice.Text.AsSpan(Math.Max(0, start - Reach)..start);
        var after = slice.AsSpan()[..Math.Min(Reach, slice.Length)];
        delimiter.Type &= RolesOf(before, slice.Text.AsSpan(start..slice.Start), after);
        if (delimiter.Type == DelimiterType.Undefined)
            processor.Inline = delimiter.AsLiteralInline();
        return true;
    }

    private static DelimiterType RolesOf(ReadOnlySpan<char> before, ReadOnlySpan<char> marks, ReadOnlySpan<char> after)
    {
        if (marks.Length > MostMarks || IsAlone(before, after) || IsInName(before, marks, after))
            return DelimiterType.Undefined;
        var opens = StartsWord(before, marks, after) ? DelimiterType.Open : DelimiterType.Undefined;
        var closes = EndsWord(before, marks, after) ? DelimiterType.Close : DelimiterType.Undefined;
        return opens | closes;
    }

    /// <summary>A mark with only punctuation around it is a value, such as <c>"*"</c>.</summary>
    private static bool IsAlone(ReadOnlySpan<char> before, ReadOnlySpan<char> after) =>
        char.IsWhiteSpace(Last(before.TrimEnd(Leading))) && char.IsWhiteSpace(First(after.TrimStart(Trailing)));

    private static bool IsInName(ReadOnlySpan<char> before, ReadOnlySpan<char> marks, ReadOnlySpan<char> after) => marks switch
    {
        _ when Last(before) is '/' or '\\' || First(after) is '/' => true,
        // __init__
        "__" => NameBeforeUnderscores().IsMatch(after) || NameAfterUnderscores().IsMatch(before),
        // *_test_*
        "_" => before is ['*'] or [.., not '*', '*'] || after is ['*'] or ['*', not '*', ..],
        _ => false,
    };

    private static bool StartsWord(ReadOnlySpan<char> before, ReadOnlySpan<char> marks, ReadOnlySpan<char> after)
    {
        var (outside, inside) = (Last(before), First(after));
        if (marks.Length > 1)
            return IsBreak(Last(before.TrimEnd(Leading))) || IsBreakAtDoubleMark(outside, inside);
        var isPattern = inside is '.' or '-' or '_' or '@' or '=' or '\\';
        var isProduct = char.IsLetter(outside) && char.IsDigit(inside);
        return !isPattern && !isProduct && IsBreak(Last(before.TrimEnd(Leading)));
    }

    private static bool EndsWord(ReadOnlySpan<char> before, ReadOnlySpan<char> marks, ReadOnlySpan<char> after)
    {
        var (inside, outside) = (Last(before), First(after));
        var endsLinkText = after.TrimStart("*_~") is [']', '(' or '[', ..];
        var isAtBreak = endsLinkText || IsBreak(First(after.TrimStart(Trailing)));
        if (marks.Length > 1)
            return isAtBreak || IsBreakAtDoubleMark(outside, inside);
        var isPattern = inside is '-' or '_' or '@' or '=';
        return !isPattern && isAtBreak;
    }

    /// <summary>
    /// A double mark is rarely an operator. So it also works in a compound word, and where Chinese or Japanese text directly meets a Latin
    /// word.
    /// </summary>
    private static bool IsBreakAtDoubleMark(char outside, char inside) =>
        IsUnspaced(inside) || (outside is '-' or ':' or '\'' && char.IsLetterOrDigit(inside));

    private static bool IsBreak(char character) => char.IsWhiteSpace(character) || character == '|' || IsUnspaced(character);

    /// <summary>
    /// True for characters beside which a word can end without a space: letters that have no case, as in Chinese, Japanese, Korean and
    /// Thai, and punctuation and symbols outside ASCII.
    /// </summary>
    private static bool IsUnspaced(char character) =>
        !char.IsAscii(character) && !char.IsUpper(character) && !char.IsLower(character) && !char.IsNumber(character);

    private static char First(ReadOnlySpan<char> text) => text.IsEmpty ? ' ' : text[0];

    private static char Last(ReadOnlySpan<char> text) => text.IsEmpty ? ' ' : text[^1];

    [GeneratedRegex("^[A-Za-z0-9_]+__", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NameBeforeUnderscores();

    [GeneratedRegex(@"__[A-Za-z0-9_]+\z", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex NameAfterUnderscores();
}
