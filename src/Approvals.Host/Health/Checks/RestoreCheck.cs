using System.Globalization;
using Approvals.Application.Health;
using Approvals.Application.Restores;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class RestoreCheck() : ServerCheck("restore", "Lost changes", "restore")
{
    private const string SqliteRemedy =
        "repeat the lost restrictions from the server's log; then stop the server and run 'approvals-server db carry-over --none'";

    protected override string Remedy =>
        "stop the nodes and run 'approvals-server db carry-over --from OLD'; without the previous database, repeat the lost restrictions "
        + "from the server's log and run 'approvals-server db carry-over --none'";

    /// <summary>The first run has no delay, so that the log reports a failure at startup.</summary>
    public override CheckSchedule ScheduleFor(ServiceSettings settings) => CheckSchedule.Frequent with { FirstDelay = TimeSpan.Zero };

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (await services.GetRequiredService<IRestores>().FindUnreviewedAsync(token) is not { } at)
            return CheckResult.Ok("no restore is waiting for a carry-over");
        var lost = CheckResult.Failing(string.Create(
            CultureInfo.InvariantCulture,
            $"the database lost changes before {at:yyyy-MM-dd HH:mm} UTC, so any restriction, such as a freeze, may be undone"));
        return settings.Database.SqliteFile is null ? lost : lost with { Remedy = SqliteRemedy };
    }
}
