using System.Text;
using Approvals.Channels.Formatting;

namespace Approvals.Channels.Slack;

/// <summary>Escapes texts for Slack where no template does it.</summary>
internal static class SlackText
{
    /// <summary>
    /// The escaped text, in which Slack finds no mention and no link. It has at most <paramref name="max"/> characters, escapes included, as Slack
    /// counts them.
    /// </summary>
    public static string Of(string value, int max) => Escape(TextLimit.Cut(SafeText.Lines(value), max, piece => Escape(piece).Length));

    /// <summary>The whole escaped text, in parts of at most <paramref name="max"/> characters.</summary>
    public static IEnumerable<string> Split(string value, int max)
    {
        var part = new StringBuilder();
        foreach (var character in SafeText.Lines(value).EnumerateRunes().Select(rune => Escape(rune.ToString())))
        {
            if (part.Length + character.Length > max)
            {
                yield return part.ToString();
                part.Clear();
            }

            part.Append(character);
        }

        yield return part.ToString();
    }

    /// <summary>Escapes the three characters that can start a mention, a link or a date.</summary>
    public static string Escape(string value) => value
        .Replace("&", "&amp;", StringComparison.Ordinal)
        .Replace("<", "&lt;", StringComparison.Ordinal)
        .Replace(">", "&gt;", StringComparison.Ordinal);
}
