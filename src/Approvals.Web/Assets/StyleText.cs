using System.Text.RegularExpressions;

namespace Approvals.Web.Assets;

/// <summary>Prepares the style sheets, which have one declaration per line, for sending.</summary>
internal static partial class StyleText
{
    /// <summary>Removes comments, indentation and the line breaks that CSS does not need.</summary>
    public static string Compact(string css) => LineBreak().Replace(Comment().Replace(css, ""), "");

    [GeneratedRegex(@"/\*.*?\*/", RegexOptions.Singleline, Timeout.Infinite)]
    private static partial Regex Comment();

    [GeneratedRegex(@"(?<=[{};,])\s*\n\s*", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LineBreak();
}
