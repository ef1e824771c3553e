using System.Text.RegularExpressions;

namespace Approvals.Web.Assets;

/// <summary>Prepares the scripts for sending. They must not contain a template literal of several lines.</summary>
internal static partial class ScriptText
{
    /// <summary>Empties the lines that contain only a comment, so that line numbers stay the same.</summary>
    public static string Compact(string script) => CommentLine().Replace(script, "");

    [GeneratedRegex(@"^ *(?://.*|/\*\*[^*\n]*\*/)$", RegexOptions.Multiline, Timeout.Infinite)]
    private static partial Regex CommentLine();
}
