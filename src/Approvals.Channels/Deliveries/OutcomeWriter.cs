using System.Data.Common;
using System.Threading.Channels;
using Akka;
using Akka.Actor;
using Akka.Streams;
using Akka.Streams.Dsl;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Microsoft.Extensions.Logging;
using Polly;
using Polly.Retry;

namespace Approvals.Channels.Deliveries;

/// <summary>Writes the outcomes of deliveries. Outcomes that arrive during a write are written together by the next one.</summary>
internal sealed class OutcomeWriter
{
    private const int Capacity = 10_000;
    private const int MaxBatch = 100;

    private readonly Channel<Request> requests = Channel.CreateBounded<Request>(new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.Wait });
    private readonly IDeliveryQueue queue;
    private readonly DeliveryMetrics metrics;
    private readonly ILogger logger;
    private readonly string owner;
    private readonly ResiliencePipeline retrying;

    public OutcomeWriter(IDeliveryQueue queue, string owner, DeliveryMetrics metrics, TimeProvider time, ILogger logger)
    {
        (this.queue, this.owner, this.metrics, this.logger) = (queue, owner, metrics, logger);
        retrying = new ResiliencePipelineBuilder { TimeProvider = time }
            .AddRetry(new RetryStrategyOptions
            {
                ShouldHandle = new PredicateBuilder().Handle<Exception>(),
                MaxRetryAttempts = 3,
                BackoffType = DelayBackoffType.Exponential,
                Delay = TimeSpan.FromMilliseconds(100),
                UseJitter = true,
            })
            .Build();
    }

    private sealed record Request(IReadOnlyList<DeliveryOutcome> Outcomes, TaskCompletionSource Done);

    public void Start(ActorSystem system) =>
        // Because writing a batch never throws, the stream ends only with its actor system, and nobody awaits it.
        _ = ChannelSource.FromReader(requests.Reader)
            .Batch(MaxBatch, request => new List<Request> { request }, (batch, request) =>
            {
                batch.Add(request);
                return batch;
            })
            .SelectAsync(1, WriteAsync)
            .RunWith(Sink.Ignore<NotUsed>(), system.Materializer());

    /// <summary>
    /// Completes when the outcomes are written or when all attempts to write them have failed. After a failure the leases end and the deliveries are
    /// sent again.
    /// </summary>
    public async Task WriteAsync(params IReadOnlyList<DeliveryOutcome> outcomes)
    {
        var request = new Request(outcomes, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        await requests.Writer.WriteAsync(request);
        await request.Done.Task;
    }

    private async Task<NotUsed> WriteAsync(List<Request> batch)
    {
        List<DeliveryOutcome> outcomes = [.. batch.SelectMany(request => request.Outcomes)];
        try
        {
            await retrying.ExecuteAsync(async _ => await queue.WriteOutcomesAsync(owner, outcomes, CancellationToken.None));
            outcomes.ForEach(metrics.RecordOutcome);
        }
        catch (Exception failure) when (batch.Count > 1 && IsAboutOneOutcome(failure))
        {
            // One outcome that the database refuses must not fail the others, because their messages would be sent again.
            foreach (var request in batch)
                await WriteAsync([request]);
            return NotUsed.Instance;
        }
        catch (Exception failure)
        {
            logger.LogWarning(failure, "Failed to store the outcomes of {Count} deliveries; they will be retried when their leases expire", outcomes.Count);
        }

        batch.ForEach(request => request.Done.TrySetResult());
        return NotUsed.Instance;
    }

    /// <summary>
    /// True when the database answered and refused a value, or when a row stays locked. A pool reports every failure as "unavailable", so its cause decides.
    /// </summary>
    private static bool IsAboutOneOutcome(Exception failure) => failure switch
    {
        JournalOverloadedException => false,
        JournalUnavailableException { InnerException: DbException { SqlState: ['2', '2' or '3', ..] or ['5', '4', ..] or "55P03" } } => true,
        JournalUnavailableException => false,
        _ => true,
    };
}
