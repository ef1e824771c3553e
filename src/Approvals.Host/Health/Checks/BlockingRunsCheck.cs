using System.Globalization;
using Approvals.Application.Health;
using Approvals.Application.Reading;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health.Checks;

/// <summary>Names the runs that others wait for. Waiting is normal during a deployment, so only a long run is a warning.</summary>
internal sealed class BlockingRunsCheck() : ServerCheck("blocking-runs", "Concurrency groups", "runs")
{
    private const int MostNamed = 5;

    private static readonly TimeSpan LongRun = TimeSpan.FromHours(1);

    protected override string Remedy => "if a run has died, open its request and select Release this run, or use 'approvals release'";

    protected override async Task<CheckResult> InspectAsync(IServiceProvider services, ServiceSettings settings, CancellationToken token)
    {
        var runs = await services.GetRequiredService<IStartGroups>().FindBlockingRunsAsync(token);
        if (runs.Count == 0)
            return CheckResult.Ok("no run is blocking a newer request");
        var named = string.Join(", ", runs.Take(MostNamed).Select(Describe));
        var text = string.Create(CultureInfo.InvariantCulture, $"newer requests are blocked by {runs.Count:N0} run(s): {named}");
        return runs[0].Age >= LongRun ? CheckResult.Warning(text) : CheckResult.Ok(text);
    }

    private static string Describe(BlockingRun run) => run.Age < LongRun
        ? $"request {run.Id}"
        : string.Create(CultureInfo.InvariantCulture, $"request {run.Id} (running for {(long)run.Age.TotalHours:N0} h)");
}
