using System.Globalization;
using System.Text.Json;

namespace Approvals.Domain.Context;

/// <summary>The part in which two long texts differ, from the first difference to the last one, with some text around it.</summary>
public sealed record TextDifference
{
    private const int Around = 60;
    private const int MaxDiffering = 240;

    /// <summary>How many characters (UTF-16) both texts have in common at the beginning.</summary>
    public required int Start { get; init; }

    /// <summary>The end of the common text before the difference.</summary>
    public required string Lead { get; init; }

    public required string Now { get; init; }

    public required string Before { get; init; }

    /// <summary>The beginning of the common text after the difference; empty if the difference was shortened.</summary>
    public required string Tail { get; init; }

    /// <summary>True if there is more text before <see cref="Lead"/>.</summary>
    public bool IsLater => Start > Lead.Length;

    /// <summary>True if the difference was shortened.</summary>
    public bool IsCut { get; private init; }

    /// <summary>True if the present text goes on after <see cref="Now"/> and <see cref="Tail"/>.</summary>
    public bool HasMoreNow { get; private init; }

    /// <summary>True if the earlier text goes on after <see cref="Before"/> and <see cref="Tail"/>.</summary>
    public bool HadMoreBefore { get; private init; }

    /// <summary>The line, from 1, in which the difference begins.</summary>
    public int Line { get; private init; }

    /// <summary>
    /// Compares two values. Two texts are compared as they are, without the quotes and escapes of <see cref="FactText"/>, so that the position is the one in
    /// the text.
    /// </summary>
    public static TextDifference Between(JsonElement now, JsonElement before) =>
        now.ValueKind == JsonValueKind.String && before.ValueKind == JsonValueKind.String
            ? Between(now.GetString()!, before.GetString()!)
            : Between(FactText.Of(now).Text, FactText.Of(before).Text);

    /// <summary>Compares two texts.</summary>
    public static TextDifference Between(string now, string before)
    {
        var (shorter, start) = (Math.Min(now.Length, before.Length), now.AsSpan().CommonPrefixLength(before));
        var end = 0;
        while (end < shorter - start && now[^(end + 1)] == before[^(end + 1)])
            end++;
        // A cut must not separate a letter from its accent, or go through an emoji.
        start = StartOfCharacter(now, before, start);
        end = EndOfCharacter(now, before, end);
        var (nowPart, beforePart) = (now[start..(now.Length - end)], before[start..(before.Length - end)]);
        var isCut = nowPart.Length > MaxDiffering || beforePart.Length > MaxDiffering;
        var (nowShown, beforeShown, tail) = (First(nowPart, MaxDiffering), First(beforePart, MaxDiffering), isCut ? "" : First(now[(now.Length - end)..], Around));
        return new TextDifference
        {
            Start = start,
            Lead = Last(now[..start], Around),
            Now = nowShown,
            Before = beforeShown,
            Tail = tail,
            IsCut = isCut,
            HasMoreNow = start + nowShown.Length + tail.Length < now.Length,
            HadMoreBefore = start + beforeShown.Length + tail.Length < before.Length,
            Line = now.AsSpan(0, start).Count('\n') + 1,
        };
    }

    private static int StartOfCharacter(string now, string before, int start)
    {
        while (Continues(now, start) || Continues(before, start))
            start--;
        return start;
    }

    private static int EndOfCharacter(string now, string before, int end)
    {
        while (Continues(now, now.Length - end) || Continues(before, before.Length - end))
            end--;
        return end;
    }

    /// <summary>True if the character at this index belongs to the one before it. False at the beginning and at the end of the text.</summary>
    private static bool Continues(string text, int at) =>
        at > 0 && at < text.Length
        && (char.IsLowSurrogate(text[at]) || text[at] == '\u200d' || text[at - 1] == '\u200d'
            || char.GetUnicodeCategory(text, at) is UnicodeCategory.NonSpacingMark or UnicodeCategory.EnclosingMark or UnicodeCategory.SpacingCombiningMark);

    private static string First(string text, int max)
    {
        if (text.Length <= max)
            return text;
        while (max > 1 && Continues(text, max))
            max--;
        return text[..max];
    }

    private static string Last(string text, int max)
    {
        if (text.Length <= max)
            return text;
        var at = text.Length - max;
        while (Continues(text, at))
            at++;
        return text[at..];
    }
}
