using Approvals.Host.Tests.Support.Services;

namespace Approvals.Host.Tests.GitHub;

/// <summary>GitHub and a service that answers its deployments, for many tests. Each test has repositories and commits of its own.</summary>
public sealed class GitHubSite : IAsyncLifetime
{
    internal FakeGitHub GitHub { get; private set; } = null!;

    public Service Service { get; private set; } = null!;

    public async Task InitializeAsync()
    {
        GitHub = await FakeGitHub.StartAsync();
        Service = new Service("sqlite", null, [.. GitHub.SettingsOf(), ("Integrations:GitHub:Users:Octo-Dana", "dana@company.com")]);
    }

    public async Task DisposeAsync()
    {
        await Service.DisposeAsync();
        await GitHub.DisposeAsync();
    }
}
