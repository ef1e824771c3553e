using Approvals.Application;
using Approvals.Application.Gateway;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Timers;
using Microsoft.Extensions.Hosting;

namespace Approvals.Actors.Timers;

/// <summary>
/// Runs the due timers of the queued approvals, only a few at a time, so that many deadlines at once leave room for the commits of votes.
/// </summary>
public sealed class DueProcessor(DueQueue queue, IApprovalGateway gateway, DatabaseClock clock, ActorOptions options, BackgroundLoop loop) : BackgroundService
{
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(DueProcessor), ProcessAsync, stoppingToken);

    private Task ProcessAsync(CancellationToken cancellationToken) => Parallel.ForEachAsync(
        queue.ReadAllAsync(cancellationToken),
        new ParallelOptions { MaxDegreeOfParallelism = options.MaxConcurrentTimers, CancellationToken = cancellationToken },
        RunTimersAsync);

    private async ValueTask RunTimersAsync(Guid id, CancellationToken cancellationToken)
    {
        var now = clock.Now;
        queue.OnStarted(id, now);
        try
        {
            var after = (await gateway.AskAsync(id, new ApprovalCommand.RunDueTimers(), cancellationToken)).Approval;
            if (after is not null && ScheduledTimer.Of(after).Any(timer => timer.DueAt <= now))
                queue.OnEarly(id);
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // The log already contains every error except an unavailable database. One approval whose timers cannot run must not stop the others.
            queue.OnFailed(id);
        }
    }
}
