using System.Collections.Concurrent;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Restores;

/// <summary>A webhook receiver that fails until it has recovered.</summary>
internal sealed class WebhookSink(WebApplication app) : IAsyncDisposable
{
    private volatile int status = 500;

    public string Url => app.Urls.Single();

    /// <summary>The bodies since the start or the recovery.</summary>
    public ConcurrentQueue<string> Bodies { get; } = new();

    public static async Task<WebhookSink> StartAsync()
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        var sink = new WebhookSink(app);
        app.Run(async context =>
        {
            using var reader = new StreamReader(context.Request.Body);
            sink.Bodies.Enqueue(await reader.ReadToEndAsync(context.RequestAborted));
            context.Response.StatusCode = sink.status;
        });
        await app.StartAsync();
        return sink;
    }

    public void Recover()
    {
        Bodies.Clear();
        status = 200;
    }

    public Task WaitForAsync(string id, string type) => Eventually.Async(
        () => Bodies.Any(body => body.Contains(id, StringComparison.Ordinal) && body.Contains(type, StringComparison.Ordinal)),
        because: $"no {type} for {id}");

    public ValueTask DisposeAsync() => app.DisposeAsync();
}
