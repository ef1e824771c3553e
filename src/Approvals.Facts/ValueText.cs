using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;
using System.Xml;

namespace Approvals.Facts;

/// <summary>Numbers, amounts, dates and durations as people write them. No digit is lost or added in value.</summary>
public static partial class ValueText
{
    internal const int ShortCommit = 12;

    /// <summary>From so many digits on a number is grouped, because years, ports and versions have fewer.</summary>
    private const int DigitsToGroup = 5;

    /// <summary>Groups do not help to read a longer number, and inserting them takes quadratic time.</summary>
    private const int MaxGroupedDigits = 40;

    /// <summary>Members with these last words are names written as numbers, which nobody counts.</summary>
    private static readonly HashSet<string> Names = new(
        ["id", "ids", "no", "nr", "number", "code", "zip", "port", "ports", "pid", "year", "phone", "build", "run", "version", "revision", "account", "order", "ticket", "uid", "gid"],
        StringComparer.OrdinalIgnoreCase);

    /// <summary>A number of a context with its digits in groups: <c>18,400.00</c>.</summary>
    /// <param name="number">As JSON writes it.</param>
    /// <param name="name">The name of the member that has the value.</param>
    public static string Number(string number, string name) => Names.Contains(LastWord(name)) ? number : Group(number, DigitsToGroup);

    /// <summary>Abbreviates a full Git commit ID. Any other text is returned unchanged.</summary>
    public static string Commit(string text) => text.Length is 40 or 64 && text.All(char.IsAsciiHexDigit) ? text[..ShortCommit] : text;

    /// <summary>An amount with its currency: <c>2,340 EUR</c>. Null if the value is no amount.</summary>
    public static string? Money(JsonElement value, string? currency)
    {
        if (PlainNumber(value) is not { } number)
            return null;
        // 12.5 is how programs write 12.50.
        var point = number.IndexOf('.', StringComparison.Ordinal);
        var text = Group(point >= 0 && point == number.Length - 2 ? number + "0" : number, 4);
        return currency is null ? text : $"{text} {currency}";
    }

    /// <summary>A number with its digits in groups, from four digits on. Null if the value is no number.</summary>
    public static string? Number(JsonElement value) => value.ValueKind == JsonValueKind.Number ? Group(value.GetRawText(), DigitsToGroup) : null;

    /// <summary>A day without a time: <c>5 Dec 2026</c>. Null if the value is none.</summary>
    public static string? Day(JsonElement value) =>
        value.ValueKind == JsonValueKind.String && DateOnly.TryParseExact(value.GetString(), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day.ToString("d MMM yyyy", CultureInfo.InvariantCulture)
            : null;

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

    /// <summary>Of <c>orderId</c> and of <c>order_id</c> the last word is <c>id</c>.</summary>
    private static string LastWord(string name)
    {
        var start = name.Length;
        while (start > 0 && char.IsAsciiLetterLower(name[start - 1]))
            start--;
        return name[(start > 0 && char.IsAsciiLetterUpper(name[start - 1]) ? start - 1 : start)..];
    }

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

    private static string Parts(TimeSpan span)
    {
        (long Amount, string Unit)[] parts = [((long)span.TotalDays, span.TotalDays < 2 ? "day" : "days"), (span.Hours, "h"), (span.Minutes, "min"), (span.Seconds, "s"), (span.Milliseconds, "ms")];
        return string.Join(' ', parts.Where(part => part.Amount > 0).Select(part => string.Create(CultureInfo.InvariantCulture, $"{part.Amount:N0} {part.Unit}")));
    }

    /// <summary>Programs that must not lose a cent send amounts as texts.</summary>
    private static string? PlainNumber(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.Number => value.GetRawText(),
        JsonValueKind.String when Decimal().IsMatch(value.GetString()!) => value.GetString(),
        _ => null,
    };

    /// <summary>Works on the text, because a conversion could round. A number with an exponent stays as it is.</summary>
    private static string Group(string number, int least)
    {
        var start = number.StartsWith('-') ? 1 : 0;
        var end = number.IndexOfAny(['.', 'e', 'E']) is >= 0 and var found ? found : number.Length;
        if (end - start < least || end - start > MaxGroupedDigits || number.AsSpan(end).ContainsAny('e', 'E'))
            return number;
        var grouped = number;
        for (var at = end - 3; at > start; at -= 3)
            grouped = grouped.Insert(at, ",");
        return grouped;
    }

    [GeneratedRegex(@"^-?[0-9]{1,30}(\.[0-9]{1,30})?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Decimal();

    [GeneratedRegex(@"^[0-9]{4}-[0-9]{2}-[0-9]{2}[Tt][0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?([Zz]|[+-][0-9]{2}:[0-9]{2})$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Rfc3339();

    [GeneratedRegex("^(?<amount>[0-9]{1,10}) ?(?<unit>ms|s|min|m|h|d)$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Short();

    [GeneratedRegex(@"^P(?=.)([0-9]+D)?(T(?=.)([0-9]+H)?([0-9]+M)?([0-9]+(\.[0-9]+)?S)?)?$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Iso8601();
}
