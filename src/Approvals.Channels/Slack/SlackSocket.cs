using System.Buffers;
using System.Net.WebSockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Application;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.Slack;

/// <summary>One Socket Mode connection. It passes interactions to the intake and acknowledges their envelopes.</summary>
internal sealed class SlackSocket(SlackIntake intake, TimeProvider time, TimeLimits timeLimits, ILogger log) : IDisposable
{
    private const int MaxFrameBytes = 1024 * 1024;

    /// <summary>Slack waits 3 seconds for an acknowledgement. The rest of that time is for the network.</summary>
    private static readonly TimeSpan AcknowledgeWithin = TimeSpan.FromSeconds(2);

    /// <summary>Slack closes a connection about 10 seconds after it announces that.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan PingInterval = TimeSpan.FromSeconds(15);

    private readonly ClientWebSocket socket = new();
    private readonly SemaphoreSlim sending = new(1);
    private readonly TaskCompletionSource<string?> ending = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Completes when a new connection is needed, with the reason from Slack's <c>disconnect</c> frame, or with null if the connection was lost.</summary>
    public Task<string?> Ending => ending.Task;

    public Task ConnectAsync(Uri url, CancellationToken cancellationToken)
    {
        // Pings reveal a connection that a firewall has dropped silently.
        (socket.Options.KeepAliveInterval, socket.Options.KeepAliveTimeout) = (PingInterval, timeLimits.Scale(PingInterval));
        return socket.ConnectAsync(url, cancellationToken);
    }

    /// <summary>Reads frames until the connection ends. When stopped, it first acknowledges the envelopes that it has accepted.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        var pending = new List<Task>();
        using var overlap = new CancellationTokenSource(Timeout.InfiniteTimeSpan, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(stop, overlap.Token);
        try
        {
            // Cancelling the read itself would abort the socket before the acknowledgements are sent.
            while (await ReceiveAsync().WaitAsync(either.Token) is { } frame)
            {
                pending.RemoveAll(task => task.IsCompleted);
                if (TextAt(frame, "envelope_id") is { } id)
                    pending.Add(HandleAsync(id, frame));
                else if (TextAt(frame, "type") == "hello")
                    log.LogInformation("Connected to Slack in Socket Mode");
                else if (TextAt(frame, "type") == "disconnect" && ending.TrySetResult(TextAt(frame, "reason") ?? "unknown"))
                    overlap.CancelAfter(Overlap);
            }
        }
        catch (OperationCanceledException)
        {
            // The node is stopping, or a new connection has replaced this one.
        }

        ending.TrySetResult(null);
        await Task.WhenAll(pending);
        await SendAsync(token => socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, statusDescription: null, token));
    }

    public void Dispose()
    {
        socket.Dispose();
        sending.Dispose();
    }

    /// <summary>The acknowledgement follows the vote if time allows, so that Slack does not consider a click handled when this node fails before the commit.</summary>
    private async Task HandleAsync(string id, JsonElement envelope)
    {
        using var deadline = new CancellationTokenSource(timeLimits.Scale(AcknowledgeWithin), time);
        var acknowledgement = new JsonObject { ["envelope_id"] = id };
        try
        {
            if (TextAt(envelope, "type") == "interactive" && envelope.TryGetProperty("payload", out var payload))
            {
                if (await intake.AcceptAsync(payload.GetRawText()) is not { } receipt)
                {
                    log.LogWarning("A Slack interaction was not acknowledged because too many interactions are waiting");
                    return;
                }

                await receipt.Handled.WaitAsync(deadline.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (receipt.Answer is { } answer)
                    acknowledgement["payload"] = answer;
            }
        }
        catch (Exception malformed) when (malformed is JsonException or InvalidOperationException or ArgumentException)
        {
            log.LogWarning("Slack sent an invalid interaction payload: {Reason}", malformed.Message);
        }

        var bytes = System.Text.Encoding.UTF8.GetBytes(acknowledgement.ToJsonString());
        await SendAsync(token => socket.SendAsync(bytes, WebSocketMessageType.Text, endOfMessage: true, token));
    }

    private async Task SendAsync(Func<CancellationToken, Task> send)
    {
        await sending.WaitAsync();
        using var timeout = new CancellationTokenSource(timeLimits.Scale(AcknowledgeWithin), time);
        try
        {
            await send(timeout.Token);
        }
        catch (Exception lost) when (IsConnectionError(lost))
        {
            // If Slack delivers the envelope again, the idempotency key of the vote makes it count once.
        }
        finally
        {
            sending.Release();
        }
    }

    /// <returns>Null when the connection has ended. A frame that is not JSON is returned as an undefined element.</returns>
    private async Task<JsonElement?> ReceiveAsync()
    {
        var frame = new ArrayBufferWriter<byte>();
        try
        {
            for (var isComplete = false; !isComplete;)
            {
                var part = await socket.ReceiveAsync(frame.GetMemory(4096), CancellationToken.None);
                if (part.MessageType == WebSocketMessageType.Close || frame.WrittenCount > MaxFrameBytes)
                    return null;
                frame.Advance(part.Count);
                isComplete = part.EndOfMessage;
            }

            return JsonElement.Parse(frame.WrittenSpan);
        }
        catch (JsonException)
        {
            return default(JsonElement);
        }
        catch (Exception lost) when (IsConnectionError(lost))
        {
            return null;
        }
    }

    private static bool IsConnectionError(Exception fault) => fault is WebSocketException or IOException or OperationCanceledException or ObjectDisposedException;

    private static string? TextAt(JsonElement frame, string name) =>
        frame.ValueKind == JsonValueKind.Object && frame.TryGetProperty(name, out var value) && value.ValueKind == JsonValueKind.String ? value.GetString() : null;
}
