using System.Globalization;
using Approvals.Application.Health;
using Approvals.Application.Timers;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Only reports. The database's clock stays the authority, because one jump forward must not expire future approvals.</summary>
internal sealed class DatabaseClockCheck() : ServerCheck("database-clock", "Database clock", "db clock")
{
    protected override string Remedy =>
        "synchronize the clock of the database's machine with NTP, and revoke the unused approvals that must not start";

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (await services.GetRequiredService<IClockHistory>().FindSetbackAsync(token) is not { } setback)
            return CheckResult.Ok("the database clock has not gone back recently");
        var seconds = (setback.Reached - setback.Now).TotalSeconds;
        var reached = string.Create(CultureInfo.InvariantCulture, $"{setback.Reached:yyyy-MM-dd HH:mm:ss} UTC, {seconds:N0} s from now");
        return CheckResult.Failing(
            $"the database clock went back, so expired approvals can start again and deadlines are late until it returns to {reached}");
    }
}
