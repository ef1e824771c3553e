using Approvals.Common.Text;

namespace Approvals.Facts;

internal static class NoticeText
{
    /// <summary>The end of a sentence that quotes a whole reason or comment. A place that shortens it cannot offer Approve.</summary>
    public static string Quotation(string? text) => string.IsNullOrWhiteSpace(text) ? "." : $": “{Line(text, int.MaxValue)}”";

    /// <summary>Adds a period after a quotation that has no closing punctuation.</summary>
    public static string AppendSentence(string text, string sentence) =>
        text is [.., not ('.' or '!' or '?'), '”'] ? $"{text}. {sentence}" : $"{text} {sentence}";

    /// <summary>A user's text as one short line, without secrets or hidden characters.</summary>
    public static string Line(string text, int length, string ellipsis = "…")
    {
        var line = Credentials.Mask(text).ReplaceLineEndings(" ").Trim();
        if (line.Length > length)
            line = line[..(char.IsLowSurrogate(line[length]) ? length - 1 : length)] + ellipsis;
        return HiddenCharacters.MarkLine(line);
    }
}
