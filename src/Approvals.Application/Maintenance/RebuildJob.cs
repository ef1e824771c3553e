using Approvals.Application.Lifecycle;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Application.Maintenance;

/// <summary>Runs the pending rebuilds once the node is ready. They run side by side, because each can wait for a long time.</summary>
public sealed class RebuildJob(
    IEnumerable<IRebuild> rebuilds, Readiness readiness, BackgroundLoop loop, TimeProvider time, ILogger<RebuildJob> log)
    : BackgroundService
{
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(stoppingToken);
        await Task.WhenAll(rebuilds.Select(rebuild => loop.RunAsync(nameof(RebuildJob), stop => RunAsync(rebuild, stop), stoppingToken)));
    }

    private async Task RunAsync(IRebuild rebuild, CancellationToken cancellationToken)
    {
        await FinishAsync(rebuild, cancellationToken);
        while (rebuild.CheckInterval is { } interval)
        {
            await Task.Delay(interval, time, cancellationToken);
            await FinishAsync(rebuild, cancellationToken);
        }
    }

    private async Task FinishAsync(IRebuild rebuild, CancellationToken cancellationToken)
    {
        if (await rebuild.PendingAsync(cancellationToken) is not { } first)
            return;
        await readiness.WhenWarm.WaitAsync(cancellationToken);
        LogProgress(first);
        var reportedAt = time.GetTimestamp();
        var previous = RebuildStep.Advanced;
        while (true)
        {
            var startedAt = time.GetTimestamp();
            var step = await rebuild.AdvanceAsync(cancellationToken);
            if (step == RebuildStep.Complete)
                break;
            // The pause grows with the load on the database, and leaves it to other work.
            var pause = step == RebuildStep.Advanced ? time.GetElapsedTime(startedAt) / 4 : RetryInterval;
            if (step == RebuildStep.WaitsForOlderNodes)
            {
                if (step != previous)
                    log.LogInformation("The rebuild of the {Name} will finish after the older nodes have stopped", first.Name);
            }
            else if (time.GetElapsedTime(reportedAt) >= ProgressInterval)
            {
                LogProgress(await rebuild.PendingAsync(cancellationToken) ?? first);
                reportedAt = time.GetTimestamp();
            }

            previous = step;
            await Task.Delay(pause, time, cancellationToken);
        }

        log.LogInformation("The rebuild of the {Name} has ended", first.Name);
    }

    private void LogProgress(PendingRebuild pending)
    {
        if (pending.Total == 0)
            log.LogInformation("Rebuilding the {Name} in the background", pending.Name);
        else
            log.LogInformation("Rebuilding the {Name}: {Done} of {Total} requests", pending.Name, pending.Done, pending.Total);
    }
}
