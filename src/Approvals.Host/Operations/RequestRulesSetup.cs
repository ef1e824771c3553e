using Approvals.Application.NamedPolicies;
using Approvals.Application.Setup;
using Approvals.Channels;
using Approvals.Domain.Requests;
using Approvals.Host.Configuration;

namespace Approvals.Host.Operations;

public static class RequestRulesSetup
{
    /// <summary>Registers the minimum policies and the defaults that apply to new requests.</summary>
    public static IServiceCollection AddRequestRules(this IServiceCollection services, ServiceSettings settings)
    {
        services.AddSingleton(settings.Approvals.Policies);
        services.AddSingleton(new AdmissionOptions(settings.Approvals.PolicyRequired, settings.Auth.HasOpenSignIn));
        services.AddSingleton(new RequestDefaults
        {
            DefaultTimeoutMs = (long)settings.Approvals.DefaultTimeout.TotalMilliseconds,
            DefaultTimeoutAction = settings.Approvals.DefaultTimeoutAction,
            DefaultChannels = settings.Channels.Default,
            KnownChannels = ChannelTypes.Names,
        });
        return services.AddSingleton(provider =>
            new NewInstallationDefaults(provider.GetRequiredService<IInstallation>(), settings.Channels.DefaultOfNewInstallation));
    }
}
