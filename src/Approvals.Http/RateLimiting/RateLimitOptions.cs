namespace Approvals.Http.RateLimiting;

/// <summary>The section <c>RateLimits</c>.</summary>
public sealed class RateLimitOptions
{
    /// <summary>The default limit: far more than a person or a well-behaved program needs, and far less than a loop without pauses makes.</summary>
    public const int UsualPermits = 6_000;

    /// <summary>Calls of one principal per minute; 0: not limited.</summary>
    public int PermitsPerMinute { get; init; } = UsualPermits;

    /// <summary>Calls per minute of one address without a credential; 0: not limited.</summary>
    public int AnonymousPermitsPerMinute { get; init; } = AnonymousOf(UsualPermits);

    /// <summary>Sign-ins in browsers per minute of one address, failed ones included; 0: not limited.</summary>
    public int SignInsPerMinute { get; init; } = AnonymousOf(UsualPermits);

    /// <summary>Approvals that one requester may create per minute on all nodes together; 0: not limited.</summary>
    public int CreatesPerMinute { get; init; }

    /// <summary>
    /// A tenth of the limit, but at least 60 calls when the limit allows them. Without a credential a client can only sign in, follow a link or be
    /// refused.
    /// </summary>
    public static int AnonymousOf(int permits) => Math.Max(permits / 10, Math.Min(permits, 60));
}
