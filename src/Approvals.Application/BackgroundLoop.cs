using Microsoft.Extensions.Logging;
using Polly;
using Polly.Retry;

namespace Approvals.Application;

/// <summary>
/// Keeps background work running. After a failure the work starts again, after a longer pause each time, until it has run well for a while.
/// </summary>
/// <param name="schema">No work starts until it opens; null if the database needs no preparation.</param>
public sealed class BackgroundLoop(TimeProvider time, ILogger<BackgroundLoop> log, SchemaGate? schema = null)
{
    private static readonly TimeSpan First = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(5);

    /// <summary>A run of this length counts as recovered.</summary>
    private static readonly TimeSpan Healthy = TimeSpan.FromSeconds(30);

    /// <summary>Completes when the work has ended without an error, or when it was cancelled.</summary>
    public Task RunAsync(string name, Func<CancellationToken, Task> work, CancellationToken cancellationToken) =>
        RunAsync(name, work, Longest, cancellationToken);

    /// <summary>The same for work that must resume soon after an outage.</summary>
    public async Task RunAsync(string name, Func<CancellationToken, Task> work, TimeSpan longestPause, CancellationToken cancellationToken)
    {
        if (schema is not null)
            await schema.WhenOpen.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        while (!cancellationToken.IsCancellationRequested)
        {
            var started = time.GetTimestamp();
            try
            {
                // A run without a failure for this long is followed by a new pipeline, so that the next failure is followed by the shortest pause
                // again.
                await Retrying(name, longestPause, () => time.GetElapsedTime(started) < Healthy).ExecuteAsync(
                    async token =>
                    {
                        started = time.GetTimestamp();
                        await work(token);
                    },
                    cancellationToken);
                return;
            }
            catch (OperationCanceledException) when (cancellationToken.IsCancellationRequested)
            {
                return;
            }
            catch (Exception failure)
            {
                log.LogWarning(failure, "{Loop} failed; restarting in {DelayMs} ms", name, (int)First.TotalMilliseconds);
                await Task.Delay(First, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }
    }

    private ResiliencePipeline Retrying(string name, TimeSpan longestPause, Func<bool> isToRetry) =>
        new ResiliencePipelineBuilder { TimeProvider = time }.AddRetry(new RetryStrategyOptions
        {
            ShouldHandle = failed => ValueTask.FromResult(failed.Outcome.Exception is not (null or OperationCanceledException) && isToRetry()),
            MaxRetryAttempts = int.MaxValue,
            BackoffType = DelayBackoffType.Exponential,
            Delay = First,
            MaxDelay = longestPause,
            // So that nodes which failed together do not retry together.
            UseJitter = true,
            OnRetry = failed =>
            {
                log.LogWarning(
                    failed.Outcome.Exception, "{Loop} failed {Failures} time(s) in a row; restarting in {DelayMs} ms", name, failed.AttemptNumber + 1, (int)failed.RetryDelay.TotalMilliseconds);
                return default;
            },
        })
        .Build();
}
