using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace Approvals.Client;

/// <summary>Prepares another person's text for a job's log, which terminals and CI systems interpret.</summary>
internal static partial class LogText
{
    private const int NonJoiner = 0x200C;
    private const int Joiner = 0x200D;

    /// <summary>Returns one line without control characters or CI commands. The text must not be at the start of the line.</summary>
    public static string Line(string text) => WithoutCommands(string.Concat(text.EnumerateRunes().Select(Show)));

    /// <summary>Breaks up commands such as <c>##vso[task.complete]</c>, which CI systems obey anywhere in a line.</summary>
    public static string WithoutCommands(string text) => CommandStart().Replace(text, "## ");

    private static string Show(Rune rune) =>
        IsUnprintable(rune) ? string.Create(CultureInfo.InvariantCulture, $"[U+{rune.Value:X4}]") : rune.ToString();

    private static bool IsUnprintable(Rune rune) => Rune.GetUnicodeCategory(rune) switch
    {
        UnicodeCategory.Control or UnicodeCategory.LineSeparator or UnicodeCategory.ParagraphSeparator => true,
        UnicodeCategory.Format => rune.Value is not (NonJoiner or Joiner),
        _ => false,
    };

    [GeneratedRegex(@"##(?=[A-Za-z]*\[)", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex CommandStart();
}
