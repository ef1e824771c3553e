namespace Approvals.Api.GitHub;

/// <param name="Slug">The short name at GitHub of the app that the service is.</param>
public sealed record GitHubAppView(string? Slug);
