using System.Threading.Channels;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Channels.Slack;

/// <summary>
/// Queues interactions, because Slack expects a response within 3 seconds and the work can take longer. When the process fails, the queued
/// interactions are lost. The person can see this, because the message does not change, and whoever waits for long is told that nothing was counted yet.
/// </summary>
public sealed class SlackInteractionQueue(IMemoryCache seen)
{
    internal const int Capacity = 1000;

    /// <summary>How long payload ids are remembered. This is longer than a signature is valid, so a payload cannot be repeated after that.</summary>
    private static readonly MemoryCacheEntryOptions ForSeen = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromMinutes(15), Size = 1, Priority = CacheItemPriority.High };

    private readonly Channel<(SlackInteraction, TaskCompletionSource)> waiting =
        Channel.CreateBounded<(SlackInteraction, TaskCompletionSource)>(new BoundedChannelOptions(Capacity) { FullMode = BoundedChannelFullMode.Wait });

    internal ChannelReader<(SlackInteraction Interaction, TaskCompletionSource Handled)> Reader => waiting.Reader;

    /// <summary>Adds an interaction to the queue. A payload that was added before is not added again.</summary>
    /// <param name="handled">Completes when the interaction has been handled.</param>
    /// <returns>False when the queue is full.</returns>
    public bool TryEnqueue(SlackInteraction interaction, out Task handled)
    {
        var key = (nameof(SlackInteractionQueue), interaction.PayloadId);
        if (seen.TryGetValue(key, out handled!))
            return true;
        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        handled = completion.Task;
        if (!waiting.Writer.TryWrite((interaction, completion)))
            return false;
        _ = seen.Set(key, handled, ForSeen);
        return true;
    }
}
