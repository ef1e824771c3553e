using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Application.Audit;

public static class AuditSetup
{
    public static IServiceCollection AddAuditRoots(this IServiceCollection services, AuditOptions options) =>
        services.AddSingleton(options).AddSingleton<AuditRootKeeper>().AddHostedService(provider => provider.GetRequiredService<AuditRootKeeper>());
}
