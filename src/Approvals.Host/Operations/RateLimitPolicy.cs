using System.Globalization;
using System.Net;
using System.Threading.RateLimiting;

namespace Approvals.Host.Operations;

/// <summary>A limit per minute, as the headers <c>RateLimit-Policy</c> and <c>RateLimit</c> tell it to callers.</summary>
/// <param name="Permits">0: not limited.</param>
public sealed record RateLimitPolicy(string Name, int Permits)
{
    private const int PartsPerMinute = 10;

    /// <summary>For what is not counted.</summary>
    public static RateLimitPartition<string> Unlimited { get; } = RateLimitPartition.GetNoLimiter("unlimited");

    /// <summary>The limit on the approvals that one requester creates.</summary>
    public static RateLimitPolicy ForCreates(int permits) => new("creates", permits);

    /// <summary>
    /// What one caller may do. A tenth of the calls comes back every six seconds, and not all at once after a minute, because the framework forgets a caller
    /// who has all calls again: so its memory holds those of the last seconds only.
    /// </summary>
    public RateLimitPartition<string> For(string caller) => Permits == 0 ? Unlimited : RateLimitPartition.GetTokenBucketLimiter(caller, _ =>
    {
        var part = (Permits + PartsPerMinute - 1) / PartsPerMinute;
        return new() { TokenLimit = Permits, TokensPerPeriod = part, ReplenishmentPeriod = TimeSpan.FromMinutes(1) * part / Permits, AutoReplenishment = false };
    });

    /// <summary>The /64 network of an IPv6 address, because a customer usually has a whole /64.</summary>
    public static string NetworkOf(IPAddress? address)
    {
        if (address is null)
            return "no address";
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        var bytes = address.GetAddressBytes();
        bytes.AsSpan(Math.Min(bytes.Length, 8)).Clear();
        return new IPAddress(bytes).ToString();
    }

    /// <summary>Adds to the headers, because an answer may be about more than one limit.</summary>
    /// <param name="seconds">When there is more again; null while something is left.</param>
    public void AddTo(IHeaderDictionary headers, long left, int? seconds = null)
    {
        headers.Append("RateLimit-Policy", string.Create(CultureInfo.InvariantCulture, $"\"{Name}\";q={Permits};w=60"));
        headers.Append("RateLimit", string.Create(CultureInfo.InvariantCulture, $"\"{Name}\";r={left}") + (seconds is null ? "" : string.Create(CultureInfo.InvariantCulture, $";t={seconds}")));
    }

    /// <summary>The whole seconds until a refused caller has calls again.</summary>
    public static int SecondsUntilMore(RateLimitLease refused) =>
        refused.TryGetMetadata(MetadataName.RetryAfter, out var wait) ? Math.Clamp((int)Math.Ceiling(wait.TotalSeconds), 1, 60) : 1;
}
