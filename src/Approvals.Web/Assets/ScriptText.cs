using System.Text.RegularExpressions;

namespace Approvals.Web.Assets;

/// <summary>Prepares the scripts for sending. They must not contain a template literal of several lines.</summary>
internal static partial class ScriptText
{
    /// <summary>Removes indentation, and empties the lines that contain only a comment, so that line numbers stay the same.</summary>
    public static string Compact(string script) => Filler().Replace(script, filler => new string('\n', filler.ValueSpan.Count('\n')));

    [GeneratedRegex(@"^ *(?://.*|/\*\*(?:[^*]|\*(?!/))*\*/)$|^ +", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex Filler();
}
