using System.Globalization;
using Approvals.Application.Restores;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class RestoreCheck() : ServerCheck("restore", "Lost changes", "restore")
{
    protected override string Remedy =>
        "stop the nodes and run 'approvals-server db carry-over --from OLD'; without the previous database, repeat the lost restrictions "
        + "from the server's log and run 'approvals-server db carry-over --none'";

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        if (await services.GetRequiredService<IRestores>().FindUnreviewedAsync(token) is not { } at)
            return CheckResult.Ok("no restore is waiting for a carry-over");
        return CheckResult.Failing(string.Create(
            CultureInfo.InvariantCulture,
            $"the database lost changes before {at:yyyy-MM-dd HH:mm} UTC, so any restriction, such as a freeze, may be undone"));
    }
}
