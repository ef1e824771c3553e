using Approvals.Application.AdminLog;
using Approvals.Application.Callers;
using Approvals.Application.Protection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Application.TwoPerson;

public static class TwoPersonSetup
{
    public static IServiceCollection AddTwoPersonAdministration(this IServiceCollection services, TwoPersonOptions options) => services
        .AddSingleton(options)
        .AddSingleton(new AdminApprovers(options.Approvers))
        .AddSingleton<ProposalFactory>()
        .AddSingleton<ProposalApplier>()
        .AddSingleton<StoredCalls>()
        .AddSingleton<AdminQuorum>()
        .AddHostedService<ProposalWorker>()
        .Replace(ServiceDescriptor.Singleton<IProtectedCalls, ProtectedCalls>())
        .AddSingleton<ProposalCleanup>()
        .AddHostedService(provider => provider.GetRequiredService<ProposalCleanup>());
}
