using System.Net.WebSockets;
using System.Text.Json;
using Approvals.Application;
using Approvals.Application.Lifecycle;
using Approvals.Http.Authentication;

namespace Approvals.Api.Changes;

/// <summary>
/// One open WebSocket. It sends the waiting messages of its client every 100 ms, and sooner when an approval is decided. It ends when the client
/// leaves or is too slow, when its credential ends, or when this node leaves. The client then connects to any node with its last position.
/// </summary>
public sealed class StreamSession(StreamHub hub, DrainState drain, TimeProvider time, TimeLimits? timeLimits = null)
{
    /// <summary>Several changes of an approval within this time become one message.</summary>
    private static readonly TimeSpan SendInterval = TimeSpan.FromMilliseconds(100);

    /// <summary>
    /// A client without a message for this long gets the position, even when it has not changed, because scripts in a browser do not see pings.
    /// </summary>
    private static readonly TimeSpan PositionInterval = TimeSpan.FromSeconds(15);

    /// <summary>A send that takes longer has failed.</summary>
    private readonly TimeSpan sendTimeout = (timeLimits ?? TimeLimits.Standard).Scale(TimeSpan.FromSeconds(10));

    /// <summary>How long the session waits for the client to confirm the close.</summary>
    private static readonly TimeSpan CloseReplyTimeout = TimeSpan.FromSeconds(2);

    public async Task RunAsync(WebSocket socket, StreamClient client, long? since, CredentialLifetime lifetime, CancellationToken aborted)
    {
        using var disconnected = CancellationTokenSource.CreateLinkedTokenSource(aborted);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(disconnected.Token, lifetime.Over, drain.Ending);
        var receiving = ReceiveAsync(socket, disconnected);
        try
        {
            var joined = await hub.JoinAsync(client, stop.Token);
            // Also for a client without a position, because events that were being sent while this client joined did not reach it.
            await hub.ReplayAsync(client, since ?? joined, stop.Token);
            // The client's own position, because that is all it has until the next messages are sent.
            await SendAsync(socket, StreamFrame.Of(since ?? joined), stop.Token);
            await SendChangesAsync(socket, client, since ?? joined, joined, stop.Token);
        }
        catch (OperationCanceledException) when (!disconnected.IsCancellationRequested && stop.IsCancellationRequested)
        {
            await CloseAsync(socket, lifetime);
        }
        catch (Exception left) when (left is OperationCanceledException or WebSocketException)
        {
            // The client has disconnected, or was too slow.
        }
        finally
        {
            hub.Leave(client);
            if (socket.State is not (WebSocketState.Closed or WebSocketState.CloseReceived))
                await receiving.WaitAsync(CloseReplyTimeout, time, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            socket.Abort();
            await receiving;
        }
    }

    /// <param name="sent">The position from which the client can continue.</param>
    /// <param name="joined">The position up to which the client had received all events when it joined.</param>
    private async Task SendChangesAsync(WebSocket socket, StreamClient client, long sent, long joined, CancellationToken cancellationToken)
    {
        while (true)
        {
            // A decision ends the interval, because programs wait for it. Decisions that come while messages are being sent still share the next round,
            // so a client that cannot keep up does not get more rounds.
            await client.Decided.WaitAsync(SendInterval, time, cancellationToken);
            var isQuiet = !await client.Filled.WaitAsync(PositionInterval, time, cancellationToken);
            // The position is read before the messages are taken. So all events up to it are among these messages, or were taken before.
            var reached = Math.Max(joined, hub.Position);
            var waiting = client.Take();
            reached = Math.Max(reached, waiting.Position);
            if (waiting.IsSlow)
                return;
            if (waiting.IsReset)
                await SendAsync(socket, StreamFrame.Reset, cancellationToken);
            else
                reached = Math.Max(sent, reached);
            // Only the last message carries the new position, because a client that loses some of the messages has to continue from the position
            // before them.
            for (var i = 0; i < waiting.Messages.Count; i++)
                await SendAsync(socket, StreamFrame.Of(i == waiting.Messages.Count - 1 ? reached : Math.Min(sent, reached), waiting.Messages[i]), cancellationToken);
            // A signal without messages sends nothing, because after the first position a client expects changes.
            if (waiting.Messages.Count == 0 && (isQuiet || waiting.IsReset))
                await SendAsync(socket, StreamFrame.Of(reached), cancellationToken);
            sent = reached;
        }
    }

    private async Task SendAsync(WebSocket socket, StreamFrame frame, CancellationToken cancellationToken)
    {
        var bytes = JsonSerializer.SerializeToUtf8Bytes(frame, StreamJson.Default.StreamFrame);
        using var timeout = new CancellationTokenSource(sendTimeout, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        await socket.SendAsync(bytes.AsMemory(), WebSocketMessageType.Text, WebSocketMessageFlags.EndOfMessage, either.Token);
    }

    private async Task CloseAsync(WebSocket socket, CredentialLifetime lifetime)
    {
        using var timeout = new CancellationTokenSource(sendTimeout / 5, time);
        try
        {
            // The client continues from its position, after which no event says that the caller may see more, or less, than before.
            if (lifetime.HasOtherGroups)
                await SendAsync(socket, StreamFrame.Reset, timeout.Token);
            await (lifetime.HasExpired || lifetime.HasLost ? socket.CloseOutputAsync(WebSocketCloseStatus.PolicyViolation, "Your credentials have expired or your permissions have changed.", timeout.Token)
                : lifetime.Over.IsCancellationRequested ? socket.CloseOutputAsync(WebSocketCloseStatus.EndpointUnavailable, "Reconnect to revalidate your session.", timeout.Token)
                : socket.CloseOutputAsync(WebSocketCloseStatus.EndpointUnavailable, "This node is shutting down. Reconnect to continue.", timeout.Token));
        }
        catch (Exception lost) when (lost is OperationCanceledException or WebSocketException)
        {
            socket.Abort();
        }
    }

    /// <summary>Clients send no messages here, but their pongs and their close message are only seen while the server reads.</summary>
    private static async Task ReceiveAsync(WebSocket socket, CancellationTokenSource disconnected)
    {
        var buffer = new byte[256];
        try
        {
            while ((await socket.ReceiveAsync(buffer.AsMemory(), disconnected.Token)).MessageType != WebSocketMessageType.Close)
            {
                // Messages of the client are ignored.
            }

            if (socket.State == WebSocketState.CloseReceived)
                await socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, disconnected.Token);
        }
        catch (Exception lost) when (lost is OperationCanceledException or WebSocketException or ObjectDisposedException)
        {
            // The connection is lost.
        }

        await disconnected.CancelAsync();
    }
}
