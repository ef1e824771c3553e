using Approvals.Application.Health;
using Approvals.Host.Configuration;
using Approvals.Http.Authentication.Workloads;

namespace Approvals.Host.Health.Checks;

internal sealed class WorkloadOwnerCheck() : ServerCheck("workload-owner", "Workload entries", "workload entries")
{
    public override bool NeedsSchema => false;

    protected override string Remedy => "add repository_id (GitHub) or project_id (GitLab) to the entry's Claims, and restart the server";

    public override bool AppliesTo(ServiceSettings settings) => settings.Auth.Workloads.Count > 0;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var open = string.Join(", ", settings.Auth.Workloads.Where(PublicIssuers.LacksOwner).Select(entry => entry.Path));
        return Task.FromResult(open.Length == 0
            ? CheckResult.Ok("no entry accepts the tokens of strangers")
            : CheckResult.Failing($"these entries match no token, because they name no repository or owner of a public issuer: {open}"));
    }
}
