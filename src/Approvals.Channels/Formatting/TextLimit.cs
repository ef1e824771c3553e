using System.Globalization;

namespace Approvals.Channels.Formatting;

/// <summary>Shortens text without splitting an emoji or separating an accent from its letter.</summary>
public static class TextLimit
{
    private const string Ellipsis = "…";

    /// <summary>Shortens a text and adds an ellipsis when it is too long.</summary>
    /// <param name="max">The maximum length of the result, measured with <paramref name="cost"/>; at least 1.</param>
    /// <param name="cost">The length of a piece of text at the receiver, for whom &lt; may count as the four characters of its escape.</param>
    public static string Cut(string text, int max, Func<string, int> cost)
    {
        if (cost(text) <= max)
            return text;
        var end = 0;
        var spent = Ellipsis.Length;
        while (end < text.Length)
        {
            var next = end + StringInfo.GetNextTextElementLength(text, end);
            spent += cost(text[end..next]);
            if (spent > max)
                break;
            end = next;
        }

        return text[..end].TrimEnd() + Ellipsis;
    }

    public static string Cut(string text, int max) => Cut(text, max, piece => piece.Length);
}
