namespace Approvals.Host.Tests.GitHub;

/// <summary>A class that freezes all requests, or reads the first page of an inbox, has its own server.</summary>
[CollectionDefinition(Name)]
public sealed class WithGitHubSite : ICollectionFixture<GitHubSite>
{
    public const string Name = "With GitHub";
}
