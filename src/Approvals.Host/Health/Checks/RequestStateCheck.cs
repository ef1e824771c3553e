using System.Globalization;
using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class RequestStateCheck() : ServerCheck("request-state", "Request state", "requests")
{
    protected override string Remedy => "list the faults with 'audit verify', and restore a backup in which the audit log verifies";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (await services.GetRequiredService<IRebuildStatus>().UnverifiedAsync(token) is not { } unverified)
            return CheckResult.Ok("the upgrade has found no damaged audit log");
        var others = unverified.Count == 1 ? "" : string.Create(CultureInfo.InvariantCulture, $" and {unverified.Count - 1:N0} more");
        var fault = unverified.FirstFault.TrimEnd('.');
        return CheckResult.Failing($"not rebuilt, because the audit log does not verify: request {unverified.FirstId} ({fault}){others}");
    }
}
