namespace Approvals.Application.Creation;

/// <summary>The requester has reached a limit on creates. The message is shown to the caller.</summary>
public sealed class RateLimitException(string message, int retryAfterSeconds) : Exception(message)
{
    public int RetryAfterSeconds => retryAfterSeconds;

    /// <summary>The per-minute limit that was reached; null for an agent's hourly limit.</summary>
    public int? PerMinute { get; init; }
}
