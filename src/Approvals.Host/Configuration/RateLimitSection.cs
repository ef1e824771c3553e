using Approvals.Http.RateLimiting;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>RateLimits</c>.</summary>
internal static class RateLimitSection
{
    private const int MostPermits = 10_000_000;

    public static RateLimitOptions Read(SectionReader section)
    {
        var permits = section.Integer(nameof(RateLimitOptions.PermitsPerMinute), 0, MostPermits) ?? RateLimitOptions.UsualPermits;
        var anonymous = section.Integer(nameof(RateLimitOptions.AnonymousPermitsPerMinute), 0, MostPermits) ?? RateLimitOptions.AnonymousOf(permits);
        return new()
        {
            PermitsPerMinute = permits,
            AnonymousPermitsPerMinute = anonymous,
            SignInsPerMinute = section.Integer(nameof(RateLimitOptions.SignInsPerMinute), 0, MostPermits) ?? anonymous,
            CreatesPerMinute = section.Integer(nameof(RateLimitOptions.CreatesPerMinute), 0, MostPermits) ?? 0,
        };
    }
}
