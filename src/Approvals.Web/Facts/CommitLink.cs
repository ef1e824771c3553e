using System.Text.RegularExpressions;

namespace Approvals.Web.Facts;

/// <summary>The text of a link to a commit. The link's target keeps the full hash.</summary>
internal static partial class CommitLink
{
    /// <summary>Abbreviates the hash at the end of a commit's URL. Returns any other URL unchanged.</summary>
    public static string Shorten(string url) => RestOfHash().Replace(url, "…");

    [GeneratedRegex(@"(?<=/commits?/[0-9a-f]{12})[0-9a-f]{28}\z", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex RestOfHash();
}
