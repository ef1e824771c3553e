using Approvals.Application.Health;
using Approvals.Application.Maintenance;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

internal sealed class DatabaseWritableCheck() : ServerCheck("database-writable", "Database writes", "writes")
{
    public override bool NeedsSchema => false;

    protected override string Remedy => "remove the cause; requests and votes fail until you do";

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var obstacle = await services.GetRequiredService<IDatabaseIntegrity>().FindWriteObstacleAsync(token);
        return obstacle is null
            ? CheckResult.Ok("the database accepts writes")
            : CheckResult.Failing($"the database cannot write: {obstacle}");
    }
}
