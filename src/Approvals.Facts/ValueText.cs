using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml;
using Approvals.Common.Checkouts;

namespace Approvals.Facts;

/// <summary>Commits, times and durations as people write them.</summary>
public static partial class ValueText
{
    /// <summary>A verified commit is evidence, and it takes only seconds to create another commit with the same 7 digits.</summary>
    internal const int VerifiedCommitLength = 12;

    /// <summary>Abbreviates a full Git commit ID. Any other text is returned unchanged.</summary>
    /// <param name="others">Commits from which it must remain distinguishable.</param>
    public static string Commit(string text, params IEnumerable<string?> others)
    {
        var abbreviation = CheckoutReport.Short(text);
        var isAmbiguous = others.Any(other => other is not null && other != text && CheckoutReport.Short(other) == abbreviation);
        return IsCommit(text) && !isAmbiguous ? abbreviation : text;
    }

    /// <summary>Abbreviates the commit ID in a workload's token. Any other text is returned unchanged.</summary>
    internal static string VerifiedCommit(string text) => IsCommit(text) ? text[..VerifiedCommitLength] : text;

    /// <summary>A moment, as RFC 3339 writes it with its offset. Null if the value is none.</summary>
    public static DateTimeOffset? Moment(JsonElement value) =>
        value.ValueKind == JsonValueKind.String && Rfc3339().IsMatch(value.GetString()!) && value.TryGetDateTimeOffset(out var moment) ? moment : null;

    /// <summary>
    /// A length of time with all its parts: <c>1 h 30 min</c>. It is given as whole milliseconds, as <c>90s</c>, or in the form of ISO 8601 without years and months,
    /// which have no fixed length. Null if the value is none of these.
    /// </summary>
    public static string? Duration(JsonElement value)
    {
        var span = value.ValueKind switch
        {
            JsonValueKind.Number when value.TryGetInt64(out var milliseconds) && milliseconds is >= 0 and < 1L << 50 => TimeSpan.FromMilliseconds(milliseconds),
            JsonValueKind.String => Span(value.GetString()!),
            _ => (TimeSpan?)null,
        };
        return span is not { } there || there.Ticks % TimeSpan.TicksPerMillisecond != 0 ? null : there == TimeSpan.Zero ? "0 s" : Parts(there);
    }

    private static bool IsCommit(string text) => text.Length is 40 or 64 && text.All(char.IsAsciiHexDigit);

    private static TimeSpan? Span(string text)
    {
        if (Short().Match(text) is { Success: true } match && long.TryParse(match.Groups["amount"].Value, NumberStyles.None, CultureInfo.InvariantCulture, out var amount) && amount < 1L << 32)
        {
            return match.Groups["unit"].Value switch
            {
                "ms" => TimeSpan.FromMilliseconds(amount),
                "s" => TimeSpan.FromSeconds(amount),
                "m" or "min" => TimeSpan.FromMinutes(amount),
                "h" => TimeSpan.FromHours(amount),
                _ => amount < 1 << 20 ? TimeSpan.FromDays(amount) : null,
            };
        }

        if (!Iso8601().IsMatch(text))
            return null;
        try
        {
            return XmlConvert.ToTimeSpan(text);
        }
        catch (Exception tooLong) when (tooLong is FormatException or OverflowException)
        {
            return null;
        }
    }

    public static string Parts(TimeSpan span)
    {
        (long Amount, string Unit)[] parts = [((long)span.TotalDays, span.TotalDays < 2 ? "day" : "days"), (span.Hours, "h"), (span.Minutes, "min"), (span.Seconds, "s"), (span.Milliseconds, "ms")];
        return string.Join(' ', parts.Where(part => part.Amount > 0).Select(part => string.Create(CultureInfo.InvariantCulture, $"{part.Amount:N0} {part.Unit}")));
    }

    [GeneratedRegex(@"^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?([Zz]|[+-][0-9]{2}:[0-9]{2})$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Rfc3339();

    [GeneratedRegex("^(?<amount>[0-9]{1,10}) ?(?<unit>ms|s|min|m|h|d)$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Short();

    [GeneratedRegex(@"^P(?=.)([0-9]+D)?(T(?=.)([0-9]+H)?([0-9]+M)?([0-9]+(\.[0-9]+)?S)?)?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Iso8601();
}
