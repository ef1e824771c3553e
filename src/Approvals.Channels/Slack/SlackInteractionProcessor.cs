using Approvals.Channels.Deliveries;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Slack;

/// <summary>
/// Handles the queued interactions. One that fails is repeated, because the person has answered and would not know that the answer was lost. When that is
/// in vain, the person is told.
/// </summary>
public sealed class SlackInteractionProcessor(SlackInteractionQueue queue, SlackInteractionHandler handler, TimeProvider time, ILogger<SlackInteractionProcessor> log) : BackgroundService
{
    private const int MaxParallel = 8;

    /// <summary>The delays after failures. They are over long before the <c>response_url</c> of an interaction, which works for 30 minutes and 5 messages.</summary>
    private static readonly TimeSpan[] Schedule =
    [
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(15),
        TimeSpan.FromSeconds(30), TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(2), TimeSpan.FromMinutes(2),
    ];

    /// <summary>When Slack asks to wait for longer, nothing is repeated, because a vote must not be cast when its person has forgotten it.</summary>
    private static readonly TimeSpan LongestDelay = TimeSpan.FromMinutes(3);

    /// <summary>Whoever has to wait for longer is told.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(4);

    /// <summary>
    /// The limit for one attempt with all its calls. Without a limit, eight calls that Slack does not answer would block all later interactions.
    /// </summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    /// <summary>Eight attempts at the same time, because each one mostly waits for Slack.</summary>
    private readonly SemaphoreSlim places = new(MaxParallel);

    public override void Dispose()
    {
        places.Dispose();
        base.Dispose();
    }

    /// <summary>Starts each interaction at once, because those that wait for their next attempt must not delay others.</summary>
    protected override Task ExecuteAsync(CancellationToken stoppingToken) => Parallel.ForEachAsync(
        queue.Reader.ReadAllAsync(stoppingToken),
        new ParallelOptions { MaxDegreeOfParallelism = SlackInteractionQueue.Capacity, CancellationToken = stoppingToken },
        async (queued, cancellationToken) =>
        {
            var interaction = queued.Interaction;
            if (!await RepeatAsync(interaction, handler.HandleAsync, handler.ReplyNotYetAsync, cancellationToken))
                await RepeatAsync(interaction, handler.ReplyInVainAsync, beforeLongDelay: null, cancellationToken);
            queued.Handled.SetResult();
        });

    /// <param name="beforeLongDelay">What to do once when the person has to wait for long; null for nothing.</param>
    /// <returns>False when all attempts failed.</returns>
    private async Task<bool> RepeatAsync(
        SlackInteraction interaction, Func<SlackInteraction, CancellationToken, Task> work, Func<SlackInteraction, CancellationToken, Task>? beforeLongDelay,
        CancellationToken cancellationToken)
    {
        for (var failures = 1; ; failures++)
        {
            if (await TryAsync(work, interaction, cancellationToken) is not { } failure)
                return true;
            log.LogWarning("Failed to process the Slack interaction for {Approval} on attempt {Attempt}: {Reason}", interaction.Question.Approval, failures, failure.Message);
            var result = (failure as SlackException)?.ToResult() ?? new SendResult.TryLater(failure.Message);
            if (result is not SendResult.TryLater later || OutcomeRules.RetryDelay(Schedule, failures, later.RetryAfter, chance: 0) is not { } delay || delay > LongestDelay)
                return false;
            if (delay > Patience && beforeLongDelay is not null && await TryAsync(beforeLongDelay, interaction, cancellationToken) is null)
                beforeLongDelay = null;
            await Task.Delay(delay, time, cancellationToken);
        }
    }

    /// <returns>Null when the work succeeded.</returns>
    private async Task<Exception?> TryAsync(Func<SlackInteraction, CancellationToken, Task> work, SlackInteraction interaction, CancellationToken cancellationToken)
    {
        await places.WaitAsync(cancellationToken);
        using var timeout = new CancellationTokenSource(Limit, time);
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            await work(interaction, limited.Token);
            return null;
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested)
        {
            return failure;
        }
        finally
        {
            places.Release();
        }
    }
}
