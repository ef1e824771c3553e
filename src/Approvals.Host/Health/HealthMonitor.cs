using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using Approvals.Application.Health;
using Approvals.Application.Lifecycle;
using Approvals.Host.Configuration;

namespace Approvals.Host.Health;

/// <summary>Runs each health check on its own schedule, and caches the results for the System status page and the metric.</summary>
public sealed class HealthMonitor(
    ServiceSettings settings, IServiceProvider services, Readiness readiness, TimeProvider time, ILogger<HealthMonitor> log)
    : BackgroundService, ICheckReports
{
    private readonly IReadOnlyList<ServerCheck> checks = ServerChecks.For(settings);
    private readonly ConcurrentDictionary<ServerCheck, Run> runs = new();
    private readonly Meter meter = new("Approvals.Health");

    public IReadOnlyList<CheckReport> Latest => [.. checks.Select(ReportOf)];

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        meter.CreateObservableGauge(
            "approvals.health.status",
            Measure,
            description: "Latest result of each health check: 0 if it passes, 1 for a warning, and 2 if it fails or cannot run.");
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Runs one check and caches its result.</summary>
    public async Task<CheckResult> RefreshAsync(ServerCheck check, CancellationToken cancellationToken)
    {
        var result = await check.RunAsync(services, settings, cancellationToken);
        // A check usually cannot run because of a database outage, which is logged elsewhere.
        if (IsFailure(result) && !IsFailure(runs.GetValueOrDefault(check)?.Result))
            log.LogWarning("The health check {Code} is failing: {Reason}", check.Code, result.Text);
        if (check.LogsWarnings && result.Status == CheckStatus.Warning && runs.GetValueOrDefault(check)?.Result != result)
            log.LogWarning("The health check {Code} has a warning: {Reason}", check.Code, result.Text);
        runs[check] = new Run(result, time.GetUtcNow());
        return result;
    }

    public override void Dispose()
    {
        meter.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        try
        {
            await Task.WhenAll(readiness.WhenSchemaPrepared, readiness.WhenWarm).WaitAsync(stoppingToken);
            await Task.WhenAll(checks.Select(check => RepeatAsync(check, stoppingToken)));
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The node is stopping.
        }
    }

    private static bool IsFailure(CheckResult? result) => result is { Status: CheckStatus.Failing, IsComplete: true };

    private static int ValueOf(CheckStatus status) => status switch
    {
        CheckStatus.Ok => 0,
        CheckStatus.Warning => 1,
        _ => 2,
    };

    private async Task RepeatAsync(ServerCheck check, CancellationToken cancellationToken)
    {
        var schedule = check.ScheduleFor(settings);
        var pause = schedule.FirstDelay;
        while (true)
        {
            await Task.Delay(pause, time, cancellationToken);
            var result = await RefreshAsync(check, cancellationToken);
            pause = result.Status == CheckStatus.Ok ? schedule.Interval : schedule.RetryInterval;
        }
    }

    /// <summary>A check that has not run yet has no series.</summary>
    private IEnumerable<Measurement<int>> Measure() =>
        runs.Select(run => new Measurement<int>(ValueOf(run.Value.Result.Status), new KeyValuePair<string, object?>("code", run.Key.Code)));

    private CheckReport ReportOf(ServerCheck check)
    {
        var run = runs.GetValueOrDefault(check);
        return new CheckReport
        {
            Code = check.Code,
            Title = check.Title,
            Status = run?.Result.Status ?? CheckStatus.Pending,
            Text = run?.Result.Text ?? "the check has not run since this node started",
            Remedy = run is null ? null : check.RemedyFor(run.Result),
            CheckedAt = run?.At,
        };
    }

    private sealed record Run(CheckResult Result, DateTimeOffset At);
}
