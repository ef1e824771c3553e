using System.Net;
using System.Threading.RateLimiting;
using Approvals.Http.RateLimiting;
using Microsoft.AspNetCore.Connections;

namespace Approvals.Host.Operations;

/// <summary>
/// Closes further connections of an address that has too many, before TLS and HTTP cost anything. All people behind a known proxy have its address
/// here, so known proxies are not limited.
/// </summary>
internal sealed class ConnectionsPerAddress(int most, IReadOnlyList<IPNetwork> proxies, ILogger<ConnectionsPerAddress> log)
{
    private readonly PartitionedRateLimiter<IPAddress> open = PartitionedRateLimiter.Create<IPAddress, string>(address => IsKnownProxy(address, proxies)
        ? RateLimitPolicy.Unlimited
        : RateLimitPartition.GetConcurrencyLimiter(RateLimitPolicy.NetworkOf(address), _ => new() { PermitLimit = most }));

    private readonly Lock warning = new();
    private long? warnedAt;

    public ConnectionDelegate Limit(ConnectionDelegate next) => async connection =>
    {
        if (connection.RemoteEndPoint is not IPEndPoint { Address: var address })
        {
            await next(connection);
            return;
        }

        using var place = open.AttemptAcquire(address);
        if (place.IsAcquired)
        {
            await next(connection);
            return;
        }

        Warn(address);
        connection.Abort(new ConnectionAbortedException("Too many connections from this IP address."));
    };

    private static bool IsKnownProxy(IPAddress address, IReadOnlyList<IPNetwork> proxies)
    {
        var plain = address.IsIPv4MappedToIPv6 ? address.MapToIPv4() : address;
        return proxies.Any(network => network.Contains(plain));
    }

    /// <summary>Once a minute at most, because an attacker causes thousands of refusals.</summary>
    private void Warn(IPAddress address)
    {
        lock (warning)
        {
            if (warnedAt is { } at && TimeProvider.System.GetElapsedTime(at) < TimeSpan.FromMinutes(1))
                return;
            warnedAt = TimeProvider.System.GetTimestamp();
        }

        log.LogWarning("{Address} has reached the limit of {Most} connections, so new connections are refused. If it is a proxy, add it to Proxies:Known. Otherwise, see Connections:LimitPerAddress", address, most);
    }
}
