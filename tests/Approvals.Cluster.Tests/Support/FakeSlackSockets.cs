using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text.Json;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// Slack's Socket Mode with its documented frames, and the Web API methods that a click needs. Each node has its own app-level token, so that tests
/// can tell the connections apart. The Slack user <c>Uann</c> has the address <c>ann@example.com</c>.
/// </summary>
internal sealed class FakeSlackSockets : IAsyncDisposable
{
    private readonly WebApplication app;
    private readonly ConcurrentDictionary<string, string> tickets = new(StringComparer.Ordinal);
    private readonly ConcurrentQueue<Connection> connections = new();

    private FakeSlackSockets(WebApplication app) => this.app = app;

    public string Url => app.Urls.Single() + "/api/";

    /// <summary>The host and port in connection URLs. By default, it is that of the Web API.</summary>
    public string? SocketHost { get; set; }

    public int ConnectionCount => connections.Count;

    /// <summary>Every acknowledgement, in order.</summary>
    public ConcurrentQueue<JsonElement> Acknowledgements { get; } = new();

    /// <summary>Runs before a Web API method responds.</summary>
    public Func<string, Task> BeforeCall { get; set; } = _ => Task.CompletedTask;

    public static async Task<FakeSlackSockets> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var slack = new FakeSlackSockets(builder.Build());
        slack.app.UseWebSockets();
        slack.app.Map("/api/{method}", slack.CallAsync);
        slack.app.Map("/link", slack.AcceptAsync);
        await slack.app.StartAsync();
        return slack;
    }

    /// <summary>Waits for a node's connection with this number, counting from 1.</summary>
    public async Task<Connection> ConnectionAsync(string appToken, int number)
    {
        await Eventually.Async(() => connections.Count(connection => connection.AppToken == appToken) >= number);
        return connections.Where(connection => connection.AppToken == appToken).ElementAt(number - 1);
    }

    public async Task<JsonElement> AcknowledgementAsync(string envelope)
    {
        await Eventually.Async(() => Acknowledgements.Any(Matches));
        return Acknowledgements.First(Matches);

        bool Matches(JsonElement frame) => frame.GetProperty("envelope_id").GetString() == envelope;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var connection in connections)
            connection.Drop();
        await app.DisposeAsync();
    }

    private async Task CallAsync(HttpContext context, string method)
    {
        await BeforeCall(method);
        var (token, user) = (context.Request.Headers.Authorization.ToString()["Bearer ".Length..], context.Request.Query["user"].ToString());
        var ticket = Guid.NewGuid().ToString();
        await context.Response.WriteAsJsonAsync<object>(method switch
        {
            _ when (method == "apps.connections.open") != token.StartsWith("xapp-", StringComparison.Ordinal) => new { ok = false, error = "not_allowed_token_type" },
            "apps.connections.open" when tickets.TryAdd(ticket, token) => new { ok = true, url = $"ws://{SocketHost ?? context.Request.Host.Value}/link?ticket={ticket}&app_id=A1" },
            "auth.test" => new { ok = true, team_id = "T1" },
            "users.info" => new { ok = true, user = new { id = user, team_id = "T1", is_email_confirmed = true, profile = new { email = user[1..] + "@example.com" } } },
            _ => new { ok = true },
        });
    }

    private async Task AcceptAsync(HttpContext context)
    {
        if (!tickets.TryRemove(context.Request.Query["ticket"].ToString(), out var token))
        {
            context.Response.StatusCode = StatusCodes.Status401Unauthorized;
            return;
        }

        using var socket = await context.WebSockets.AcceptWebSocketAsync();
        var connection = new Connection(token, socket);
        await connection.SendAsync(new { type = "hello", num_connections = 1, connection_info = new { app_id = "A1" }, debug_info = new { approximate_connection_time = 3600 } });
        connections.Enqueue(connection);
        var buffer = new byte[64 * 1024];
        try
        {
            while (await socket.ReceiveAsync(buffer, CancellationToken.None) is { MessageType: WebSocketMessageType.Text } frame)
                Acknowledgements.Enqueue(JsonElement.Parse(buffer.AsSpan(0, frame.Count)));
        }
        catch (Exception dropped) when (dropped is WebSocketException or OperationCanceledException)
        {
            // The test dropped the connection or killed the node.
        }
    }

    internal sealed class Connection(string appToken, WebSocket socket)
    {
        public string AppToken => appToken;

        public Task SendAsync(object frame) => socket.SendAsync(JsonSerializer.SerializeToUtf8Bytes(frame), WebSocketMessageType.Text, endOfMessage: true, CancellationToken.None);

        public Task DeliverAsync(string envelope, object payload) => SendAsync(new { envelope_id = envelope, type = "interactive", accepts_response_payload = true, payload });

        public void Drop() => socket.Abort();
    }
}
