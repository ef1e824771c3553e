using System.Net;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace Approvals.Samples.Tests.Support;

/// <summary>A server on loopback that programs take for the service.</summary>
internal static class FakeProxy
{
    public static async Task<WebApplication> StartAsync(Action<WebApplication> answer)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        builder.WebHost.ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        var proxy = builder.Build();
        answer(proxy);
        await proxy.StartAsync();
        return proxy;
    }

    /// <summary>Leads every request to the same path at another address, as a balancer does from http to https.</summary>
    public static Task<WebApplication> RedirectAsync(string address, int status = StatusCodes.Status308PermanentRedirect) => StartAsync(proxy => proxy.Run(context =>
    {
        context.Response.StatusCode = status;
        context.Response.Headers.Location = $"{address}{context.Request.Path}{context.Request.QueryString}";
        return Task.CompletedTask;
    }));

    /// <summary>Approves every request, but a proxy answers the first wait for a decision.</summary>
    public static Task<WebApplication> ApproveAfterAsync(IResult answer)
    {
        var waits = 0;
        return StartAsync(proxy =>
        {
            proxy.MapPost("/api/approvals", () => Results.Created("/api/approvals/4711", new { id = "4711", attempts = 0 }));
            proxy.MapPost("/api/approvals/4711/start", Approved);
            proxy.MapGet("/api/approvals/4711/{wait}", (HttpContext context) => waits++ == 0 ? answer : Approved(context));
        });

        static IResult Approved(HttpContext context)
        {
            context.Response.Headers["Approval-Status"] = "approved";
            return Results.Json(new { status = "approved", attempts = 0, decision = new { reason = "Fine.", cause = "votes" } });
        }
    }
}
