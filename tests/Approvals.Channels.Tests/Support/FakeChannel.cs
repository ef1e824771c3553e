using System.Collections.Concurrent;

namespace Approvals.Channels.Tests.Support;

/// <summary>A channel that records its messages and returns the answer that a test has set.</summary>
internal sealed class FakeChannel(string name) : IChannel
{
    public string Name => name;

    public bool IsForPeople { get; init; } = true;

    public bool CorrectsMessages { get; init; }

    public ConcurrentQueue<OutgoingMessage> Messages { get; } = new();

    public Func<OutgoingMessage, CancellationToken, Task<SendResult>> Answer { get; set; } = (_, _) => Delivered;

    public static Task<SendResult> Delivered => Task.FromResult<SendResult>(new SendResult.Delivered());

    /// <summary>True for a channel with one destination that everybody reads, such as a chat room.</summary>
    public bool IsShared { get; init; }

    /// <summary>While true, <see cref="DestinationsOf"/> throws, like a channel with a defect.</summary>
    public bool IsBroken { get; set; }

    /// <summary>The address behind every destination; null when the destinations are addresses.</summary>
    public string? Address { get; set; }

    public string? AddressOf(string destination) => Address;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) => recipient switch
    {
        _ when IsShared => ["everyone"],
        _ when IsBroken => throw new InvalidOperationException("broken"),
        { Endpoint: { } endpoint } => IsForPeople ? [] : [endpoint.Length == 0 ? "default" : endpoint],
        { Mail: { } mail } => [mail],
        { Group: { } group } => group.AddressesOn("email"),
        _ => [],
    };

    public Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        // Tests replace the answer as soon as they see the message, and that must affect only later messages.
        var answer = Answer;
        Messages.Enqueue(message);
        return answer(message, cancellationToken);
    }

    public static Task<SendResult> Later(string reason = "busy", TimeSpan? after = null) =>
        Task.FromResult<SendResult>(new SendResult.TryLater(reason, 503, after));
}
