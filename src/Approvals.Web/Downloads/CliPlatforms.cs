namespace Approvals.Web.Downloads;

/// <summary>The .NET runtime identifiers for which <c>./package</c> can build the CLI, and the names of their files.</summary>
public static class CliPlatforms
{
    /// <summary>The platform of the hosted runners of GitHub and GitLab.</summary>
    public const string OfHostedRunners = "linux-x64";

    public static IReadOnlyList<string> All { get; } =
        ["linux-x64", "linux-arm64", "linux-musl-x64", "linux-musl-arm64", "osx-x64", "osx-arm64", "win-x64", "win-arm64"];

    public static string DownloadName(string platform) => $"approvals-{platform}{ExtensionOf(platform)}";

    public static string ReleaseName(string platform, string version) => $"approvals-{version}-{platform}{ExtensionOf(platform)}";

    private static string ExtensionOf(string platform) => platform.StartsWith("win-", StringComparison.Ordinal) ? ".exe" : "";
}
