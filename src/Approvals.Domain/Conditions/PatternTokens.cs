using System.Text.RegularExpressions;

namespace Approvals.Domain.Conditions;

/// <summary>Splits a pattern into escapes, classes, group openings, counts and single characters. It accepts any text.</summary>
internal static partial class PatternTokens
{
    public static string[] Of(string pattern) => [.. Token().Matches(pattern).Select(token => token.Value)];

    public static bool IsClass(string token) => token is ['[', _, ..];

    public static bool IsGroupStart(string token) => token is ['(', ..] and not [.., ')'];

    public static bool IsQuantifier(string token) => token is "*" or "+" or "?" or ['{', _, ..];

    [GeneratedRegex(
        @"(?s)\(\?#[^)]*\)|\(\?[imnsxIMNSX+-]*[:)]|\(\?(<[\w-]+>|'[\w-]+'|<?[=!]|[>(])|\\([pP]\{[^}]*\}|.)"
        + @"|\[\^?\]?(\[:\w+:\]|\\.|[^\]\\])*\]|\{[0-9]+(,[0-9]*)?\}|.",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex Token();
}
