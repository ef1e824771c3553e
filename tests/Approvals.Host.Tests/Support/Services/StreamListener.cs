using System.Net.WebSockets;
using System.Text.Json;

namespace Approvals.Host.Tests.Support.Services;

/// <summary>A client of the WebSocket stream.</summary>
public sealed class StreamListener(WebSocket socket) : IAsyncDisposable
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private readonly byte[] buffer = new byte[4096];

    public WebSocketCloseStatus? Closed => socket.CloseStatus;

    /// <summary>The next frame, or null when the server has closed the stream.</summary>
    public async Task<JsonElement?> NextAsync()
    {
        using var limit = new CancellationTokenSource(Patience);
        var received = await socket.ReceiveAsync(buffer.AsMemory(), limit.Token);
        return received.MessageType == WebSocketMessageType.Close ? null : JsonElement.Parse(buffer.AsSpan(0, received.Count));
    }

    public async Task<long> PositionAsync() => (await NextAsync())!.Value.GetProperty("position").GetInt64();

    /// <summary>The next frame about an approval. Skips the frames that contain only a position.</summary>
    public async Task<StreamedMessage> NextChangeAsync()
    {
        while (await NextAsync() is { } frame)
        {
            if (frame.TryGetProperty("id", out var id))
                return new StreamedMessage(frame.GetProperty("type").GetString()!, id.GetString()!, frame.GetProperty("version").GetInt32(), frame.GetProperty("position").GetInt64());
        }

        throw new InvalidOperationException($"Closed with {socket.CloseStatus}.");
    }

    /// <summary>Waits for the next signal that there is a new in-app notification.</summary>
    public Task WaitForNotificationAsync() => WaitForAsync("notification");

    /// <summary>Waits for the next frame of this type.</summary>
    public async Task WaitForAsync(string name)
    {
        while (await NextAsync() is { } frame)
        {
            if (frame.TryGetProperty("type", out var type) && type.GetString() == name)
                return;
        }

        throw new InvalidOperationException($"Closed with {socket.CloseStatus}.");
    }

    public async Task UntilClosedAsync()
    {
        while (await NextAsync() is not null)
        {
            // The remaining frames are not checked.
        }
    }

    public async Task CloseAsync() => await socket.CloseAsync(WebSocketCloseStatus.NormalClosure, null, CancellationToken.None);

    public ValueTask DisposeAsync()
    {
        socket.Dispose();
        return ValueTask.CompletedTask;
    }
}
