using Approvals.Api;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Sessions;
using Approvals.Http.RateLimiting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Support;

/// <summary>Finds out who calls as the service does, without the rest of the service. A request that is not refused is answered 204.</summary>
internal sealed class AuthenticationPipeline : IAsyncDisposable
{
    private readonly RequestDelegate pipeline;

    public AuthenticationPipeline(TimeProvider time, AuthOptions options, MemoryAccess? database = null)
    {
        var services = (database ?? new MemoryAccess(time)).AddTo(new ServiceCollection()).AddLogging(log => log.SetMinimumLevel(LogLevel.Debug))
            .AddSingleton<IConfiguration>(new ConfigurationBuilder().Build())
            .AddSingleton(time)
            .AddSingleton(new Links(null, () => []))
            .AddAuth(options, new RateLimitOptions())
            .AddSessions(oidc: null, publicUrl: null, corsOrigins: [])
            .AddSingleton(ApiJson.Types)
            .AddSingleton<IDataProtectionProvider, EphemeralDataProtectionProvider>();
        Services = services.BuildServiceProvider();
        var app = new ApplicationBuilder(Services);
        app.UseCallers().Run(context =>
        {
            context.Response.StatusCode = StatusCodes.Status204NoContent;
            return Task.CompletedTask;
        });
        pipeline = app.Build();
    }

    public ServiceProvider Services { get; }

    public async Task<HttpContext> SendAsync(string path, params string[] authorization)
    {
        await using var scope = Services.CreateAsyncScope();
        var context = new DefaultHttpContext { RequestServices = scope.ServiceProvider };
        context.Request.Path = path;
        context.Request.Headers.Authorization = authorization;
        context.Connection.RemoteIpAddress = System.Net.IPAddress.Parse("::ffff:192.0.2.7");
        await pipeline(context);
        return context;
    }

    /// <summary>What a request with this token proves; null when it has no caller.</summary>
    public async Task<Identity?> IdentifyAsync(string token)
    {
        var context = await SendAsync("/", "Bearer " + token);
        context.Response.StatusCode.ShouldBe(StatusCodes.Status204NoContent);
        return context.GetIdentity();
    }

    public ValueTask DisposeAsync() => Services.DisposeAsync();
}
