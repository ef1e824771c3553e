using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Application.PersonalData;

public static class RetentionSetup
{
    public static IServiceCollection AddRetention(this IServiceCollection services, RetentionOptions options) => services
        .AddSingleton(options)
        .AddSingleton<ApprovalRetention>()
        .AddHostedService(provider => provider.GetRequiredService<ApprovalRetention>());
}
