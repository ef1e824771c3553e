using Approvals.Application.Accounts;
using Approvals.Application.Health;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class LockedAccountsCheck() : ServerCheck("locked-accounts", "Locked accounts", "accounts")
{
    private const int MaxNames = 10;

    protected override string Remedy => "unlock each account on the People page, or run 'approvals-server unlock NAME'";

    public override bool AppliesTo(ServiceSettings settings) => settings.Auth.LocalAccounts;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => new(TimeSpan.FromMinutes(1));

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var locked = await services.GetRequiredService<ISignInAttempts>().LockedAsync(token);
        if (locked.Count == 0)
            return CheckResult.Ok("no account is locked");
        var names = string.Join(", ", locked.Take(MaxNames));
        var others = locked.Count > MaxNames ? $" and {locked.Count - MaxNames} more" : "";
        return CheckResult.Warning($"locked after too many failed sign-ins: {names}{others}");
    }
}
