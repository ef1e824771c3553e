using Approvals.Host.Configuration;
using Approvals.Host.Health.Checks;

namespace Approvals.Host.Health;

/// <summary>The one list of health checks, for <c>doctor</c>, the System status page and the metrics.</summary>
public static class ServerChecks
{
    public static IReadOnlyList<ServerCheck> All { get; } =
    [
        new DatabaseIntegrityCheck(),
        new DatabaseWritableCheck(),
        new DatabaseClockCheck(),
        new SessionSettingsCheck(),
        new RestoreCheck(),
        new KeyDecryptionCheck(),
        new PendingRebuildsCheck(),
        new RequestStateCheck(),
        new SlackSocketCheck(),
        new StuckDeliveriesCheck(),
        new BlockingRunsCheck(),
        new SetupLinkCheck(),
        new LockedAccountsCheck(),
        new TimeLimitsCheck(),
        new AdminApproversCheck(),
        new AdminSettingsCheck(),
        new PolicyApproversCheck(),
        new VotingKeysCheck(),
        new WorkloadOwnerCheck(),
        new AuditRootCheck(),
    ];

    public static IReadOnlyList<ServerCheck> For(ServiceSettings settings) => [.. All.Where(check => check.AppliesTo(settings))];
}
