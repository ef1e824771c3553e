namespace Approvals.Application;

/// <summary>
/// Scales the short time limits after which the service gives up an operation. Tests raise them, so that a busy or paused machine does not make an
/// operation fail. Polling intervals, retry delays, cache lifetimes and the deadlines of approvals are not scaled.
/// </summary>
/// <remarks>Only for tests: the guarantees of a cluster during a failover assume the factor 1.</remarks>
public sealed record TimeLimits(int Factor)
{
    /// <summary>The PostgreSQL driver accepts a connection timeout of at most 1,024 s, and the longest one here is 20 s.</summary>
    public const int MaxFactor = 50;

    public static TimeLimits Standard { get; } = new(1);

    /// <summary>The registered limits, or the standard ones if none are registered.</summary>
    public static TimeLimits From(IServiceProvider services) => services.GetService(typeof(TimeLimits)) as TimeLimits ?? Standard;

    public TimeSpan Scale(TimeSpan limit) => TimeSpan.FromTicks(limit.Ticks * Factor);
}
