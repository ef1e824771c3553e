using Approvals.Application.Health;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class TimeLimitsCheck() : ServerCheck("time-limits", "Time limits", "time limits")
{
    public override bool NeedsSchema => false;

    protected override string Remedy => "remove Testing:TimeLimitFactor and restart the server";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token) =>
        Task.FromResult(settings.TimeLimitWarning is { } warning
            ? CheckResult.Warning(warning)
            : CheckResult.Ok(settings.TimeLimits.Factor == 1 ? "the standard time limits apply" : "extended for development"));
}
