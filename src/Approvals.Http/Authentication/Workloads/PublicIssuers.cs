using System.Text.RegularExpressions;

namespace Approvals.Http.Authentication.Workloads;

/// <summary>The issuers from which anyone can get a token. An entry for one of them must say whose tokens it accepts.</summary>
public static partial class PublicIssuers
{
    /// <summary>The claims that name a repository or its owner, by issuer.</summary>
    private static readonly Dictionary<string, string[]> OwnerClaims = new(StringComparer.Ordinal)
    {
        ["https://token.actions.githubusercontent.com"] =
            ["repository_id", "repository_owner_id", "enterprise_id", "repository", "repository_owner", "enterprise", "workflow_ref"],
        ["https://gitlab.com"] =
        [
            "project_id", "namespace_id", "job_project_id", "job_namespace_id",
            "project_path", "namespace_path", "job_project_path", "job_namespace_path",
        ],
    };

    /// <summary>The claims that name a repository or an owner permanently; empty if the issuer is not public.</summary>
    public static IReadOnlyList<string> IdsOf(string issuer) =>
        [.. OwnerClaims.GetValueOrDefault(issuer, []).Where(claim => claim.EndsWith("_id", StringComparison.Ordinal))];

    /// <summary>True if the entry would accept the tokens of strangers. Such an entry matches nothing.</summary>
    public static bool LacksOwner(WorkloadOptions entry) =>
        OwnerClaims.TryGetValue(entry.Issuer, out var claims) && !entry.Claims.Any(pattern => NamesOwner(pattern, claims));

    private static bool NamesOwner(ClaimPattern pattern, string[] claims)
    {
        var name = pattern.Claim.Text.TrimStart('/');
        if (name == "sub")
            return OwnSubject().IsMatch(pattern.Pattern);
        // A prefix must contain the whole name of the owner, because "acme*" also matches "acme-fans".
        var isWhole = !pattern.Pattern.EndsWith('*') || pattern.Pattern.IndexOf('/', StringComparison.Ordinal) > 0;
        return isWhole && claims.Contains(name, StringComparer.Ordinal);
    }

    [GeneratedRegex(
        "(^|:)((repo|repository|project_path):[^/:*]+/|(repository_owner|repository_owner_id|repository_id|project_id):[^:*]+(:|$))",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex OwnSubject();
}
