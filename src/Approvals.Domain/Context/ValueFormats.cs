using System.Globalization;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace Approvals.Domain.Context;

/// <summary>Formats numbers, amounts and dates for people, without rounding.</summary>
public static partial class ValueFormats
{
    /// <summary>From so many digits on a number is grouped, because years, ports and versions have fewer.</summary>
    private const int DigitsToGroup = 5;

    private const int DigitsToGroupInAmounts = 4;

    /// <summary>Groups do not help to read a longer number, and inserting them takes quadratic time.</summary>
    private const int MaxGroupedDigits = 40;

    /// <summary>Members with these last words are names written as numbers, which nobody counts.</summary>
    private static readonly HashSet<string> Names = new(
        [
            "id", "ids", "no", "nr", "number", "code", "zip", "port", "ports", "pid", "year", "phone", "build", "run",
            "version", "revision", "account", "order", "ticket", "uid", "gid",
        ],
        StringComparer.OrdinalIgnoreCase);

    /// <summary>A number of a context with its digits in groups: <c>18,400.00</c>.</summary>
    /// <param name="number">As JSON writes it.</param>
    /// <param name="name">The name of the member that has the value.</param>
    public static string Number(string number, string name) => Names.Contains(LastWord(name)) ? number : Group(number, DigitsToGroup);

    /// <summary>An amount with its currency: <c>2,340 EUR</c>. Null if the value is no amount.</summary>
    public static string? Money(JsonElement value, string? currency)
    {
        if (PlainNumber(value) is not { } number)
            return null;
        // 12.5 is how programs write 12.50.
        var point = number.IndexOf('.', StringComparison.Ordinal);
        var text = Group(point >= 0 && point == number.Length - 2 ? number + "0" : number, DigitsToGroupInAmounts);
        return currency is null ? text : $"{text} {currency}";
    }

    /// <summary>A number with its digits in groups, from five digits on. Null if the value is no number.</summary>
    public static string? Number(JsonElement value) =>
        value.ValueKind == JsonValueKind.Number ? Group(value.GetRawText(), DigitsToGroup) : null;

    /// <summary>A day without a time: <c>5 Dec 2026</c>. Null if the value is none.</summary>
    public static string? Day(JsonElement value) =>
        value.ValueKind == JsonValueKind.String
        && DateOnly.TryParseExact(value.GetString(), "yyyy-MM-dd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day.ToString("d MMM yyyy", CultureInfo.InvariantCulture)
            : null;

    /// <summary>True for an absolute http or https URL with a host.</summary>
    internal static bool IsUrl(string text) =>
        (text.StartsWith("https://", StringComparison.OrdinalIgnoreCase) || text.StartsWith("http://", StringComparison.OrdinalIgnoreCase))
        && !text.Any(char.IsWhiteSpace) && Uri.TryCreate(text, UriKind.Absolute, out var address) && address.Host.Length > 0;

    /// <summary>The number in a form field. A number with decimals is not a year or an ID, so it is grouped like an amount.</summary>
    internal static string FieldNumber(string number, string name) =>
        number.Contains('.', StringComparison.Ordinal) ? Group(number, DigitsToGroupInAmounts) : Number(number, name);

    /// <summary>Of <c>orderId</c> and of <c>order_id</c> the last word is <c>id</c>.</summary>
    private static string LastWord(string name)
    {
        var start = name.Length;
        while (start > 0 && char.IsAsciiLetterLower(name[start - 1]))
            start--;
        return name[(start > 0 && char.IsAsciiLetterUpper(name[start - 1]) ? start - 1 : start)..];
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
}
