using Approvals.Application.Health;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.GitHub;

/// <summary>The server reads <see cref="GitHubSection"/> before the channels, because authentication needs its user names.</summary>
public sealed class GitHubChannelType : ChannelType
{
    public const string ChannelName = "github";

    public override string Name => ChannelName;

    public override string Label => "GitHub";

    public override bool IsForPeople => false;

    public override bool IsSelectable => false;

    public override string SettingsTable => "github";

    public override IReadOnlyList<SettingDescription> Settings =>
    [
        new("Integrations:GitHub:AppId", "The ID of your GitHub App."),
        new("Integrations:GitHub:PrivateKey", "The app's private key, in the PEM format that GitHub provides."),
        new("Integrations:GitHub:WebhookSecret",
            "The app's webhook secret. Without it, the server rejects webhooks from GitHub and relies on polling."),
        new("Integrations:GitHub:BaseUrl",
            "The base URL of the GitHub API. For GitHub Enterprise Server, use `https://HOST/api/v3`.", "https://api.github.com/"),
        new("Integrations:GitHub:Initiator",
            "The pattern that maps a GitHub login to a user name, such as `{login}@company.com`.", "{login}"),
        new("Integrations:GitHub:Users:LOGIN",
            "The user name of the person with this GitHub login. Takes precedence over `Initiator`, also in `Auth:Workloads`."),
        new("Integrations:GitHub:SweepInterval", "How often the server polls GitHub for events that were not delivered.", "1m"),
    ];

    public override bool IsConfigured(ChannelsOptions options) => options.Of<GitHubOptions>().IsConfigured;

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        // The inbound endpoint always exists. Without a webhook secret, it refuses all calls.
        services.AddSingleton(options.Of<GitHubOptions>());
        if (!IsConfigured(options))
            return;
        services.AddSingleton<GitHubConnection>().AddSingleton<GitHubTokens>().AddSingleton<GitHubApi>().AddSingleton<RunStarters>();
        services.AddSingleton<DeploymentAnswers>().AddSingleton<DeploymentRequests>().AddSingleton<DeploymentAdmission>();
        services.AddSingleton<IChannel, GitHubChannel>().AddHostedService<LostEvents>();
    }

    public override IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context)
    {
        const string Remedy = "check Integrations:GitHub:AppId and PrivateKey, and that this machine can reach GitHub";
        return [new ChannelCheck(Name, Name, Remedy, token => CheckAppAsync(context, token))];
    }

    private static async Task<IReadOnlyList<CheckResult>> CheckAppAsync(ChannelCheckContext context, CancellationToken cancellationToken)
    {
        var options = context.Options.Of<GitHubOptions>();
        var connection = new GitHubConnection(options, context.Http, TimeProvider.System);
        using var cache = new MemoryCache(new MemoryCacheOptions());
        var api = new GitHubApi(connection, new GitHubTokens(connection, options, cache, TimeProvider.System));
        var app = await api.AppAsync(cancellationToken);
        var missing = string.Join(", ", app.Missing);
        if (missing.Length == 0)
            return [CheckResult.Ok($"connected as the app {app.Slug}")];
        var failure = CheckResult.Failing($"the app {app.Slug} is missing {missing}");
        return [failure with { Remedy = "update the app's permissions and events on GitHub" }];
    }
}
