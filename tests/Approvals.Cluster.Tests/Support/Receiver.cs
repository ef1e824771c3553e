using System.Collections.Concurrent;
using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Cluster.Tests.Support;

/// <summary>A webhook endpoint on loopback that keeps the received messages in their order.</summary>
internal sealed class Receiver : IAsyncDisposable
{
    private readonly WebApplication app;
    private int arrivals;

    private Receiver(WebApplication app) => this.app = app;

    public Uri Address { get; private set; } = null!;

    /// <summary>The approval id and the message id of each received message, including repetitions.</summary>
    public ConcurrentQueue<(string Approval, string Message)> Messages { get; } = new();

    /// <summary>The bodies of the received messages that are not CloudEvents, such as chat messages.</summary>
    public ConcurrentQueue<string> ChatMessages { get; } = new();

    /// <summary>Decides whether the response to a message is 204 or 503.</summary>
    public Func<JsonElement, bool> Accepts { get; set; } = _ => true;

    /// <summary>Runs before the response is sent. Its argument is the number of the message, beginning with 1.</summary>
    public Func<int, Task> BeforeAnswer { get; set; } = _ => Task.CompletedTask;

    /// <summary>Runs after the response is sent. Its argument is the number of the message, beginning with 1.</summary>
    public Func<int, Task> AfterAnswer { get; set; } = _ => Task.CompletedTask;

    public static async Task<Receiver> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var listener = builder.Build();
        var receiver = new Receiver(listener);
        listener.MapPost("/{**path}", receiver.TakeAsync);
        await listener.StartAsync();
        receiver.Address = new Uri(listener.Services.GetRequiredService<IServer>().Features.Get<IServerAddressesFeature>()!.Addresses.Single());
        return receiver;
    }

    public async ValueTask DisposeAsync() => await app.DisposeAsync();

    private async Task TakeAsync(HttpContext context)
    {
        var body = await JsonDocument.ParseAsync(context.Request.Body);
        var number = Interlocked.Increment(ref arrivals);
        if (body.RootElement.TryGetProperty("data", out var data))
            Messages.Enqueue((data.GetProperty("id").GetString()!, context.Request.Headers["webhook-id"].ToString()));
        else
            ChatMessages.Enqueue(body.RootElement.GetRawText());
        await BeforeAnswer(number);
        context.Response.StatusCode = Accepts(body.RootElement) ? StatusCodes.Status204NoContent : StatusCodes.Status503ServiceUnavailable;
        await context.Response.CompleteAsync();
        await AfterAnswer(number);
    }
}
