using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Host.Configuration;
using Approvals.Storage;

namespace Approvals.Host.Health.Checks;

/// <summary>Finds timeouts and other session settings that a connection pooler has dropped.</summary>
internal sealed class SessionSettingsCheck() : ServerCheck("session-settings", "Database session settings", "db sessions")
{
    public override bool NeedsSchema => false;

    protected override string Remedy => "run the connection pooler in session mode, or connect to PostgreSQL directly";

    public override bool AppliesTo(ServiceSettings settings) => settings.Database.Provider == DatabaseOptions.Postgres;

    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Occasional;

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var dropped = await services.GetRequiredService<ISessionSettings>().FindDroppedAsync(token);
        return dropped.Count == 0
            ? CheckResult.Ok("the session settings are in force")
            : CheckResult.Failing($"these session settings are not in force: {string.Join(", ", dropped)}");
    }
}
