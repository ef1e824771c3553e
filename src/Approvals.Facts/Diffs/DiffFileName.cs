using System.Text.RegularExpressions;

namespace Approvals.Facts.Diffs;

/// <summary>The text after <c>---</c> or <c>+++</c> in a unified diff.</summary>
/// <param name="Time">The file's modification time. Empty if the line has none.</param>
internal sealed partial record DiffFileName(string Path, string Time)
{
    /// <summary>A tab ends the path. In a copy from a terminal, that tab has become spaces.</summary>
    public static DiffFileName Parse(string text)
    {
        if (text.Split('\t', 2) is [var path, var time])
            return new DiffFileName(path, time);

        var line = text.TrimEnd(' ');
        var match = FinalTime().Match(line);
        return match.Success ? new DiffFileName(line[..match.Index].TrimEnd(' '), match.Value) : new DiffFileName(line, "");
    }

    /// <summary>The formats of GNU diff and BSD diff.</summary>
    [GeneratedRegex(
        @"(?<= )([0-9]{4}-[0-9]{2}-[0-9]{2} [0-9:]{8}(\.[0-9]{1,9})?( [-+][0-9]{4})?"
        + @"|[A-Z][a-z]{2} [A-Z][a-z]{2} [ 0-9][0-9] [0-9:]{8} [0-9]{4})\z",
        RegexOptions.ExplicitCapture,
        Timeout.Infinite)]
    private static partial Regex FinalTime();
}
