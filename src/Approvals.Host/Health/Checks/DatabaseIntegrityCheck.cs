using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Host.Configuration;
using Approvals.Storage;

namespace Approvals.Host.Health.Checks;

internal sealed class DatabaseIntegrityCheck() : ServerCheck("database-integrity", "Database integrity", "integrity")
{
    /// <summary>SQLite's check reads the whole file, so it runs rarely and well after startup.</summary>
    private static readonly CheckSchedule WholeFile = new(TimeSpan.FromHours(6))
    {
        FirstDelay = TimeSpan.FromMinutes(5),
        RetryInterval = TimeSpan.FromMinutes(30),
        TimeLimit = TimeSpan.FromMinutes(30),
    };

    public override bool NeedsSchema => false;

    protected override string Remedy => "check the disk, then restore the latest backup; see /docs/guide/restore";

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => IsSqlite(settings) ? WholeFile : CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var damage = await services.GetRequiredService<IDatabaseIntegrity>().FindDamageAsync(token);
        return damage.Count > 0
            ? CheckResult.Failing($"the database is damaged: {string.Join("; ", damage)}")
            : CheckResult.Ok(IsSqlite(settings) ? "SQLite's integrity check found no damage" : "PostgreSQL reports no damage");
    }

    private static bool IsSqlite(ServiceSettings settings) => settings.Database.Provider == DatabaseOptions.Sqlite;
}
