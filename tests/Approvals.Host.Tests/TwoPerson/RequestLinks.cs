using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.TwoPerson;

internal static partial class RequestLinks
{
    /// <summary>The paths of the requests to which a page links, in the order of the page.</summary>
    public static List<string> In(BrowserResponse page) => [.. Link().Matches(page.Text).Select(match => match.Value)];

    [GeneratedRegex("(?<=href=\")/approvals/[0-9a-f-]{36}", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Link();
}
