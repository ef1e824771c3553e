using System.Text.RegularExpressions;

namespace Approvals.Domain.Inputs;

/// <summary>A number as people type it, with a decimal point or a decimal comma. It is read as text, so no digit is rounded.</summary>
/// <param name="Readings">The JSON numbers that the text can mean. <c>1,249</c> has two, and an invalid text has none.</param>
public sealed partial record TypedNumber(IReadOnlyList<string> Readings)
{
    private const int MaxLength = 100;

    /// <summary>The JSON number; null if the text is invalid or ambiguous.</summary>
    public string? Number => Readings.Count == 1 ? Readings[0] : null;

    /// <param name="currency">The only currency whose code or sign the text may have.</param>
    public static TypedNumber Read(string typed, string? currency)
    {
        if (typed.Length > MaxLength)
            return new TypedNumber([]);
        if (Scientific().IsMatch(typed))
            return new TypedNumber([typed]);
        var match = Amount().Match(typed.Trim());
        var units = match.Groups["unit"].Captures;
        var signs = match.Groups["sign"].Captures;
        if (!match.Success || signs.Count > 1 || !units.All(unit => IsUnitOf(currency, unit.Value)))
            return new TypedNumber([]);

        var sign = signs.Any(found => found.Value != "+") ? "-" : "";
        var digits = match.Groups["digits"].Value.TrimEnd();
        string?[] readings = [ReadWith('.', digits), ReadWith(',', digits)];
        return new TypedNumber([.. readings.OfType<string>().Distinct(StringComparer.Ordinal).Select(number => sign + number)]);
    }

    private static string? ReadWith(char decimalMark, string digits)
    {
        var parts = digits.Split(decimalMark, 2);
        var fraction = parts.ElementAtOrDefault(1) ?? "";
        if (!WholePart().IsMatch(parts[0]) || !fraction.All(char.IsAsciiDigit))
            return null;
        var whole = string.Concat(parts[0].Where(char.IsAsciiDigit)).TrimStart('0').PadLeft(1, '0');
        return fraction.Length == 0 ? whole : $"{whole}.{fraction}";
    }

    private static bool IsUnitOf(string? currency, string unit) =>
        currency is not null && SignsOf(currency).Append(currency).Contains(unit.TrimEnd('.'), StringComparer.OrdinalIgnoreCase);

    private static string[] SignsOf(string currency) => currency.ToUpperInvariant() switch
    {
        "EUR" => ["€"],
        "USD" => ["$", "US$"],
        "AUD" or "CAD" or "HKD" or "MXN" or "NZD" or "SGD" => ["$"],
        "GBP" => ["£"],
        "CNY" or "JPY" => ["¥", "￥"],
        "CHF" => ["Fr"],
        "DKK" or "ISK" or "NOK" or "SEK" => ["kr"],
        "BRL" => ["R$"],
        "CZK" => ["Kč"],
        "ILS" => ["₪"],
        "INR" => ["₹", "Rs"],
        "KRW" => ["₩"],
        "PLN" => ["zł"],
        "TRY" => ["₺"],
        "UAH" => ["₴"],
        _ => [],
    };

    /// <summary>A period after a unit needs a space, because <c>Fr.50</c> could mean 50 or 0.50.</summary>
    [GeneratedRegex(
        @"\A(?<sign>[-+\u2212])?((?<unit>[\p{L}\p{Sc}]+)(\.\s)?(?!(?<=\p{L})\.)\s*)?(?<sign>[-+\u2212])?"
        + @"(?<digits>[.,]?[0-9][0-9.,'\u2019\s]*)(?<unit>[\p{L}\p{Sc}]+\.?)?\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Amount();

    /// <summary>Plain digits, groups of three with one kind of separator, or Indian groups such as <c>1,24,950</c>.</summary>
    [GeneratedRegex(
        @"\A([0-9]*|[1-9][0-9]{0,2}(?<mark>[.,'\u2019\s])[0-9]{3}(\k<mark>[0-9]{3})*|[1-9][0-9]?(,[0-9]{2})+,[0-9]{3})\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex WholePart();

    [GeneratedRegex(@"\A-?(0|[1-9][0-9]*)(\.[0-9]+)?[eE][-+]?[0-9]{1,2}\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Scientific();
}
