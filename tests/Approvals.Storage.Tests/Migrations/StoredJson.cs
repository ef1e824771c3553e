using System.Text.RegularExpressions;

namespace Approvals.Storage.Tests.Migrations;

internal static partial class StoredJson
{
    /// <summary>True if SQL parses or searches a column <c>request</c> or <c>state</c>.</summary>
    public static bool IsReadBy(string sql) => Reading().IsMatch(sql);

    [GeneratedRegex(
        """
        \b(request|state)\}?\)?\s*(::json|->|\#>|!?~|(NOT\s+)?(I?LIKE|GLOB|SIMILAR)\b)
        | \b(json\w*|replace|instr|strpos|substr|substring|regexp_\w+)\(\s*(\{?\w+\}?\.)?\{?(request|state)\}?\s*[,)]
        | \b(request|state)\s+AS\s+json
        """,
        RegexOptions.ExplicitCapture | RegexOptions.IgnorePatternWhitespace, Timeout.Infinite)]
    private static partial Regex Reading();
}
