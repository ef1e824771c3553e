using Approvals.Application.Maintenance;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Tests.Support;

internal static class Rebuilds
{
    /// <summary>Runs every rebuild to its end, as the background job does.</summary>
    public static async Task FinishRebuildsAsync(this IServiceProvider services)
    {
        foreach (var rebuild in services.GetServices<IRebuild>())
            (await rebuild.AdvanceUntilStoppedAsync()).ShouldBe(RebuildStep.Complete);
    }

    public static async Task<RebuildStep> AdvanceUntilStoppedAsync(this IRebuild rebuild)
    {
        var step = RebuildStep.Advanced;
        for (var steps = 0; step == RebuildStep.Advanced && steps < 100; steps++)
            step = await rebuild.AdvanceAsync(default);
        return step;
    }
}
