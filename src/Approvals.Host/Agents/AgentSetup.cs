using Approvals.Application.Changes;

namespace Approvals.Host.Agents;

internal static class AgentSetup
{
    public static IServiceCollection AddAgents(this IServiceCollection services) => services.AddSingleton<AgentStop>().AddSingleton<IReconciler, AllowanceReconciler>();
}
