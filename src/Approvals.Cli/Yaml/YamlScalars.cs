using System.Globalization;
using System.Numerics;
using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Approvals.Cli.Yaml;

/// <summary>
/// Reads scalars by the YAML 1.2 core schema. Numbers keep their digits. YamlDotNet's deserializer reads them as floats, which would
/// round a limit such as 1234567.89 in a condition.
/// </summary>
internal static partial class YamlScalars
{
    /// <returns>The JSON text of a null, Boolean or number; null for a string.</returns>
    /// <exception cref="YamlException">The scalar is an ambiguous number, or a number that JSON cannot represent.</exception>
    public static string? JsonLiteralOf(YamlScalarNode scalar) => scalar.Style != ScalarStyle.Plain ? null : scalar.Value switch
    {
        null or "" or "~" or "null" or "Null" or "NULL" => "null",
        "true" or "True" or "TRUE" => "true",
        "false" or "False" or "FALSE" => "false",
        var text when DecimalNumber().Match(text) is { Success: true } number => JsonNumberOf(number),
        var text when Octal().IsMatch(text) => IntegerOf(text[2..], radix: 8),
        var text when Hexadecimal().IsMatch(text) => IntegerOf(text[2..], radix: 16),
        var text when NotFinite().IsMatch(text) => throw Fault(scalar, $"{text} is not a finite number. To write a string, use quotes."),
        var text when AmbiguousNumber().IsMatch(text) => throw Fault(
            scalar, $"{text} is ambiguous, because YAML versions read it differently. Write a plain decimal number, or use quotes."),
        _ => null,
    };

    /// <exception cref="YamlException">The scalar is a number that JSON writes differently, such as +49151 or 0x10.</exception>
    public static void CheckKeepsItsText(YamlScalarNode scalar)
    {
        if (JsonLiteralOf(scalar) is { } literal and not ("null" or "true" or "false") && literal != scalar.Value)
            throw Fault(scalar, $"{scalar.Value} would be compared as the number {literal}. Use quotes for a string, or write {literal}.");
    }

    private static string JsonNumberOf(Match number)
    {
        var sign = number.Groups["sign"].Value == "-" ? "-" : "";
        var whole = number.Groups["whole"].Success ? number.Groups["whole"].Value : "0";
        var fraction = number.Groups["fraction"].Success ? "." + number.Groups["fraction"].Value : "";
        return sign + whole + fraction + number.Groups["exponent"].Value;
    }

    private static string IntegerOf(string digits, int radix) => digits
        .Aggregate(BigInteger.Zero, (value, digit) => value * radix + Convert.ToInt32(digit.ToString(), radix))
        .ToString(CultureInfo.InvariantCulture);

    private static YamlException Fault(YamlScalarNode scalar, string message) => new(scalar.Start, scalar.End, message);

    /// <summary>Excludes leading zeros, because 010 is 8 in YAML 1.1, 10 in YAML 1.2, and often meant as text.</summary>
    [GeneratedRegex(
        @"\A(?<sign>[-+]?)((?<whole>0|[1-9][0-9]*)(\.(?<fraction>[0-9]+)?)?|\.(?<fraction>[0-9]+))(?<exponent>[eE][-+]?[0-9]+)?\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex DecimalNumber();

    [GeneratedRegex(@"\A0o[0-7]{1,64}\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Octal();

    /// <summary>Limited to 64 bits, because a longer value is an address or a hash that was meant as text.</summary>
    [GeneratedRegex(@"\A0x[0-9a-fA-F]{1,16}\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Hexadecimal();

    [GeneratedRegex(@"\A([-+]?\.(inf|Inf|INF)|\.(nan|NaN|NAN))\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex NotFinite();

    /// <summary>The remaining forms that some YAML parser reads as a number: underscores, leading zeros, and other prefixes.</summary>
    [GeneratedRegex(
        @"\A[-+]?(([0-9][0-9_]*(\.[0-9_]*)?|\.[0-9][0-9_]*)([eE][-+]?[0-9]+)?|0[bB][01_]+|0[oO][0-7_]+|0[xX][0-9a-fA-F_]+)\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex AmbiguousNumber();
}
