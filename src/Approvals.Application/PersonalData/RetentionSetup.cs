using Approvals.Application.Commands;
using Approvals.Application.Timers;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Application.PersonalData;

public static class RetentionSetup
{
    public static IServiceCollection AddRetention(this IServiceCollection services, RetentionOptions options) => services
        .AddSingleton(options)
        .Replace(ServiceDescriptor.Singleton(provider => new LegalHold(provider.GetRequiredService<DatabaseClock>(), options.Minimum)))
        .AddHostedService<HeldErasureWorker>()
        .AddSingleton<ApprovalRetention>()
        .AddHostedService(provider => provider.GetRequiredService<ApprovalRetention>());
}
