using System.Globalization;
using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class PendingRebuildsCheck() : ServerCheck("pending-rebuilds", "Rebuilds", "rebuilds")
{
    protected override string Remedy => "keep a server running until the rebuild completes; if it makes no progress, read the log";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var pending = await services.GetRequiredService<IRebuildStatus>().PendingAsync(token);
        return pending.Count == 0
            ? CheckResult.Ok("no rebuild is pending")
            : CheckResult.Warning($"not rebuilt yet: {string.Join(", ", pending.Select(Describe))}");
    }

    private static string Describe(PendingRebuild rebuild) => rebuild.Total == 0
        ? rebuild.Name
        : string.Create(CultureInfo.InvariantCulture, $"{rebuild.Name} ({rebuild.Done:N0} of {rebuild.Total:N0} requests done)");
}
