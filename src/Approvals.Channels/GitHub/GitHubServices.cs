using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.GitHub;

/// <summary>Registers what answers deployments at GitHub.</summary>
public static class GitHubServices
{
    public static IServiceCollection AddGitHub(this IServiceCollection services, GitHubOptions options)
    {
        // The endpoint for GitHub always exists. Without a webhook secret it refuses all calls.
        services.AddSingleton(options);
        return options.IsConfigured
            ? services.AddSingleton<GitHubConnection>().AddSingleton<GitHubTokens>().AddSingleton<GitHubApi>().AddSingleton<RunStarters>().AddSingleton<DeploymentAnswers>().AddSingleton<DeploymentRequests>()
                .AddSingleton<DeploymentAdmission>().AddSingleton<IChannel, GitHubChannel>().AddHostedService<LostEvents>()
            : services;
    }
}
