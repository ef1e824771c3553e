using Approvals.Application.Health;
using Approvals.Application.NamedPolicies;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Fails if new requests under a policy would wait for approvers who do not exist.</summary>
internal sealed class PolicyApproversCheck() : ServerCheck("policy-approvers", "Policy approvers", "policy approvers")
{
    private const int MaxListed = 10;

    protected override string Remedy => "invite or reactivate their approvers, add members to their groups, or change the policies";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => new(TimeSpan.FromMinutes(1));

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var unmet = await services.GetRequiredService<UnmetPolicies>().FindAsync(token);
        var more = unmet.Count > MaxListed ? $" and {unmet.Count - MaxListed} more" : "";
        return unmet.Count == 0
            ? CheckResult.Ok("no policy is certain to leave its requests stuck; policy warnings are reported separately")
            : CheckResult.Failing($"too few people can approve under these policies: {string.Join(", ", unmet.Take(MaxListed))}{more}");
    }
}
