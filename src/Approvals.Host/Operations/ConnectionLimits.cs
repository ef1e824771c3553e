using Approvals.Application;
using Approvals.Host.Configuration;
using Approvals.Http.Requests;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace Approvals.Host.Operations;

/// <summary>What a client may cost before its request reaches a handler. Slow clients lose their connection.</summary>
public static class ConnectionLimits
{
    /// <summary>The least bytes per second of a body or an answer that is on its way, counted after the first five seconds.</summary>
    private static readonly MinDataRate SlowestTransfer = new(bytesPerSecond: 240, gracePeriod: TimeSpan.FromSeconds(5));

    public static void Limit(this KestrelServerOptions server, ConnectionOptions options, ProxyOptions proxies)
    {
        var limits = server.Limits;
        var timeLimits = TimeLimits.From(server.ApplicationServices);
        var slowestTransfer = new MinDataRate(SlowestTransfer.BytesPerSecond, timeLimits.Scale(SlowestTransfer.GracePeriod));
        limits.MaxRequestBodySize = RequestBodies.MaxBytes;
        limits.MaxRequestHeadersTotalSize = 32 * 1024;
        limits.MaxRequestLineSize = 8 * 1024;
        limits.MaxRequestHeaderCount = 64;
        limits.RequestHeadersTimeout = timeLimits.Scale(TimeSpan.FromSeconds(15));
        limits.KeepAliveTimeout = TimeSpan.FromMinutes(2);
        limits.MinRequestBodyDataRate = slowestTransfer;
        limits.MinResponseDataRate = slowestTransfer;
        limits.MaxConcurrentConnections = options.Limit;
        limits.MaxConcurrentUpgradedConnections = options.Limit;
        var addresses = new ConnectionsPerAddress(options.LimitPerAddress, proxies.Known, server.ApplicationServices.GetRequiredService<ILogger<ConnectionsPerAddress>>());
        var stalled = new StalledResponses(timeLimits, TimeProvider.System);
        server.ConfigureEndpointDefaults(endpoint => endpoint.Use(addresses.Limit).Use(stalled.Close).Use(BodilessHttp10Requests.Accept));
    }
}
