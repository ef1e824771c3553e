using Approvals.Application.Commands;

namespace Approvals.Api.Commands;

internal static class CommandSetup
{
    public static IServiceCollection AddCommands(this IServiceCollection services) =>
        services.AddSingleton<InFlightRequests>().AddSingleton<ApprovalCommandService>().AddSingleton<HttpCommands>();
}
