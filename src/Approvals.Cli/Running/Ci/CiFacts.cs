using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Approvals.Cli.Pins;
using Approvals.Common.Checkouts;

namespace Approvals.Cli.Running.Ci;

/// <summary>What a CI platform says about its run. The values equal the claims in the platform's ID token.</summary>
internal sealed partial record CiFacts(string? Commit, string? Ref, string? Repository, string? Link)
{
    private static readonly string[] Platforms = ["CI", "GITHUB_ACTIONS", "GITLAB_CI", "TF_BUILD", "JENKINS_URL"];

    public static bool IsInCi(Func<string, string?> variable) => Platforms.Any(name => variable(name) is not (null or "false" or "0"));

    /// <returns>Null outside CI, and if <c>APPROVAL_FACTS</c> turns the facts off.</returns>
    /// <exception cref="UsageException"><c>APPROVAL_FACTS</c> has an unknown value.</exception>
    public static CiFacts? Read(Func<string, string?> variable, Git git)
    {
        var isOn = variable("APPROVAL_FACTS")?.Trim() switch
        {
            null or "" or "true" or "on" => true,
            "false" or "off" => false,
            _ => throw new UsageException("APPROVAL_FACTS must be true or false."),
        };
        if (!isOn || !IsInCi(variable))
            return null;
        var facts = OfPlatform(variable) ?? OfCheckout(variable, git);
        return facts with { Link = facts.Link is { } link && WebAddress().IsMatch(link) ? link : null };
    }

    /// <summary>The members for the context.</summary>
    public JsonObject ToMembers()
    {
        (string Name, string? Value)[] facts = [("commit", Commit), ("ref", Ref), ("repository", Repository)];
        return new(facts.Where(fact => fact.Value is not null).Select(fact => KeyValuePair.Create(fact.Name, (JsonNode?)fact.Value)));
    }

    private static CiFacts? OfPlatform(Func<string, string?> variable)
    {
        if (variable("GITHUB_ACTIONS") == "true")
        {
            var repository = variable("GITHUB_REPOSITORY");
            var link = $"{variable("GITHUB_SERVER_URL")}/{repository}/actions/runs/{variable("GITHUB_RUN_ID")}";
            return new(variable("GITHUB_SHA"), variable("GITHUB_REF"), repository, link);
        }

        if (variable("GITLAB_CI") is not null)
            return new(variable("CI_COMMIT_SHA"), variable("CI_COMMIT_REF_NAME"), variable("CI_PROJECT_PATH"), variable("CI_PIPELINE_URL"));

        if (variable("TF_BUILD") is not null)
        {
            var project = variable("SYSTEM_COLLECTIONURI") + variable("SYSTEM_TEAMPROJECTID");
            var link = $"{project}/_build/results?buildId={variable("BUILD_BUILDID")}";
            return new(variable("BUILD_SOURCEVERSION"), variable("BUILD_SOURCEBRANCH"), variable("BUILD_REPOSITORY_NAME"), link);
        }

        return null;
    }

    /// <summary>Jenkins sets only some of the values, and other platforms set none.</summary>
    private static CiFacts OfCheckout(Func<string, string?> variable, Git git)
    {
        var jenkins = variable("JENKINS_URL") is null ? _ => null : variable;
        var branch = jenkins("GIT_BRANCH") is { } name && name.StartsWith("origin/", StringComparison.Ordinal)
            ? name["origin/".Length..]
            : jenkins("GIT_BRANCH");
        var remote = jenkins("GIT_URL") ?? git.TryRead(".", "config", "--local", "--get", "remote.origin.url");
        return new CiFacts(
            jenkins("GIT_COMMIT") ?? git.TryRead(".", "rev-parse", "-q", "--verify", "HEAD"),
            jenkins("BRANCH_NAME") ?? branch ?? git.TryRead(".", "symbolic-ref", "-q", "--short", "HEAD"),
            RepositoryUrl.Parse(remote) is { Host: not null } url ? url.Path : null,
            jenkins("BUILD_URL"));
    }

    [GeneratedRegex(@"^https?://[^\s@]+$", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex WebAddress();
}
