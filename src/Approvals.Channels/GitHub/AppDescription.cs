using Octokit;

namespace Approvals.Channels.GitHub;

/// <summary>The GitHub App's registration.</summary>
/// <param name="Missing">The permissions and event subscriptions that the app needs to review deployments but does not have.</param>
public sealed record AppDescription(string? Slug, IReadOnlyList<string> Missing)
{
    internal static AppDescription Of(GitHubApp app) => new(
        app.Slug,
        [
            .. app.Permissions.Deployments?.StringValue == "write" ? [] : (string[])["the permission to write deployments"],
            .. app.Permissions.Actions is not null ? [] : (string[])["the permission to read actions"],
            .. app.Events.Contains("deployment_protection_rule") ? [] : (string[])["a subscription to the 'Deployment protection rule' event"],
        ]);
}
