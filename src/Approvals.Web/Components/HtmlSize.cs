using System.Globalization;

namespace Approvals.Web.Components;

/// <summary>
/// Estimates how many bytes a text takes in a page. Texts are cut by this estimate and not by their length, because a page must have a bounded size
/// and the mark for one hidden character takes more than 80 bytes.
/// </summary>
internal static class HtmlSize
{
    private const int Escaped = 8;
    private const int Marked = 86;

    /// <summary>
    /// How many characters (UTF-16) of a text fit into so many bytes of HTML. The cut does not separate surrogate pairs. Nor does it separate letters and
    /// their combining marks, or emoji that are joined into one, unless the first of them does not fit.
    /// </summary>
    public static int Fit(string text, int bytes)
    {
        var at = 0;
        for (; at < text.Length; at++)
        {
            bytes -= CostOf(text[at]);
            if (bytes < 0)
                break;
        }

        if (at == text.Length)
            return at;
        var end = at;
        while (end > 0 && IsInside(text, end))
            end--;
        // A part without any character would never come to an end of the text.
        return end > 0 || at == 0 ? end : char.IsLowSurrogate(text[at]) ? at - 1 : at;
    }

    /// <summary>The length (UTF-16) of the beginning of a text that has at most so many characters, lines and bytes of HTML.</summary>
    public static int Start(string text, int characters, int lines, int bytes)
    {
        var end = Math.Min(text.Length, characters);
        var at = -1;
        for (var line = 0; line < lines && (at = text.IndexOf('\n', at + 1)) >= 0 && at < end; line++)
        {
            if (line == lines - 1)
                end = at;
        }

        if (end > 0 && end < text.Length && char.IsLowSurrogate(text[end]))
            end--;
        return Fit(text[..end], bytes);
    }

    /// <summary>Where (UTF-16) the end of a text begins that has at most so many characters and bytes of HTML.</summary>
    public static int End(string text, int characters, int bytes)
    {
        var at = text.Length;
        while (at > 0 && text.Length - at < characters && (bytes -= CostOf(text[at - 1])) >= 0)
            at--;
        while (at > 0 && at < text.Length && IsInside(text, at))
            at++;
        return at;
    }

    /// <summary>How many bytes of HTML a text takes.</summary>
    public static int CostOf(string text) => text.Sum(CostOf);

    private static bool IsInside(string text, int at) =>
        char.IsLowSurrogate(text[at]) || text[at - 1] == '\u200d' || text[at] == '\u200d'
        || char.GetUnicodeCategory(text[at]) is UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark;

    /// <summary>The most bytes of HTML that a character takes.</summary>
    public static int CostOf(char c) => c switch
    {
        (>= 'a' and <= 'z') or (>= 'A' and <= 'Z') or (>= '0' and <= '9') or ' ' or '\n' => 1,
        _ when c >= ' ' && c <= '~' => Escaped,
        _ when char.IsLetter(c) || char.IsSurrogate(c) => Escaped,
        _ => Marked,
    };
}
