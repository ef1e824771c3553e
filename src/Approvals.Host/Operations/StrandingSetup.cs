using Approvals.Application.Changes;
using Approvals.Application.NamedPolicies;
using Approvals.Application.OutOfOffice;
using Approvals.Application.Preferences;
using Approvals.Application.Scim;
using Approvals.Application.Setup;
using Approvals.Application.Silence;
using Approvals.Application.Stranding;
using Approvals.Channels;
using Approvals.Channels.Email;
using Approvals.Channels.Slack;
using Approvals.Domain.Principals;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations;

public static class StrandingSetup
{
    /// <summary>Registers the services that find requests with too few voters, and those that react to absences and departures.</summary>
    public static IServiceCollection AddStranding(this IServiceCollection services, ServiceSettings settings) => services
        .AddSingleton<ServerAvailability>()
        .AddHostedService<AvailabilityWatcher>()
        .AddSingleton<SilenceEvidenceReader>()
        .AddSingleton<ISilenceEvidenceReader>(provider => provider.GetRequiredService<SilenceEvidenceReader>())
        .AddSingleton<DeadlineForecasts>()
        .AddSingleton<AffectedRequests>()
        .AddSingleton<IReconciler, AbsenceReconciler>()
        .AddSingleton<IReconciler, ReturnReconciler>()
        .AddSingleton<IReconciler, DepartureReconciler>()
        .AddVoterChecks(settings);

    /// <summary>The part that <c>doctor</c> also needs.</summary>
    public static IServiceCollection AddVoterChecks(this IServiceCollection services, ServiceSettings settings)
    {
        var auth = settings.Auth;
        var channels = settings.Channels;
        var hasProvider = auth.Oidc is not null || auth.Jwt.Authority is not null || auth.Scim is not null || auth.DevSignIn;
        services.AddSingleton<ApproverKeys>().AddSingleton<AskedApprovers>().AddSingleton<IPolicyTimeoutCheck, PolicyTimeoutCheck>();
        services.AddSingleton<ISharedDestinations>(provider =>
            new SharedDestinations(channels, provider.GetRequiredService<IInstallation>()));
        return services.AddSingleton<StrandedRequests>().AddSingleton<UnmetPolicies>().AddSingleton(provider => new VoterSources
        {
            HasIdentityProvider = hasProvider,
            AcceptsTokens = hasProvider || auth.Jwt.SigningKey is not null,
            HasDirectory = provider.GetRequiredService<DirectoryOptions>() is { IsUsed: true, DecidesGroups: true },
            AcceptsNames = channels.Slack.TakesDecisions || channels.Email is { ConfirmLinks: true, ConfirmWithoutSignIn: true },
            MembersAreApprovers = channels.Slack is { TakesDecisions: true, MembersAreApprovers: true },
            ConfiguredKeys = [.. auth.ApiKeys.Select(key => new Caller(key.Self, key.Groups, key.Roles))],
        });
    }
}
