using System.Globalization;
using System.Net.Http.Headers;
using Octokit;

namespace Approvals.Channels.GitHub.Transport;

/// <summary>Reads the message and the requested delay from GitHub's error responses.</summary>
internal static class GitHubErrors
{
    /// <summary>In characters. Longer messages are truncated, because a proxy may respond with a whole page.</summary>
    private const int MaxMessageLength = 300;

    /// <summary>GitHub requires at least this delay after a secondary rate limit response without headers.</summary>
    private static readonly TimeSpan DefaultDelay = TimeSpan.FromMinutes(1);

    /// <summary>GitHub's longest rate limit window is one hour.</summary>
    private static readonly TimeSpan MaxDelay = TimeSpan.FromHours(1);

    public static string MessageOf(ApiException error)
    {
        var message = error.Message.Length > MaxMessageLength ? error.Message[..MaxMessageLength] + "…" : error.Message;
        // Without a response, the error was raised on this side.
        return error.HttpResponse is null ? $"The GitHub API call failed ({(int)error.StatusCode}). {message}" : $"GitHub returned {(int)error.StatusCode}: {message}";
    }

    /// <summary>The delay in the <c>Retry-After</c> header; null if the header is missing or its time has passed.</summary>
    public static TimeSpan? RetryAfterOf(ApiException error, DateTimeOffset now) =>
        RetryConditionHeaderValue.TryParse(HeaderOf(error, "Retry-After"), out var header) && (header.Delta ?? header.Date - now) is { Ticks: > 0 } delay
            ? TimeSpan.FromTicks(Math.Min(delay.Ticks, MaxDelay.Ticks))
            : null;

    /// <summary>How long to wait after a primary or secondary rate limit; null for any other error.</summary>
    public static TimeSpan? RateLimitDelayOf(ApiException error, DateTimeOffset now)
    {
        var retryAfter = RetryAfterOf(error, now);
        var isExhausted = HeaderOf(error, "x-ratelimit-remaining") == "0";
        var isLimited = (int)error.StatusCode switch
        {
            429 => true,
            403 => isExhausted || HeaderOf(error, "Retry-After") is not null || error is AbuseException || error.Message.Contains("rate limit", StringComparison.OrdinalIgnoreCase),
            _ => false,
        };
        if (!isLimited)
            return null;
        if (!isExhausted || !long.TryParse(HeaderOf(error, "x-ratelimit-reset"), NumberStyles.None, CultureInfo.InvariantCulture, out var reset))
            return retryAfter ?? DefaultDelay;
        var untilReset = TimeSpan.FromSeconds(Math.Clamp(reset - now.ToUnixTimeSeconds() + 1, 1, (long)MaxDelay.TotalSeconds));
        return retryAfter > untilReset ? retryAfter : untilReset;
    }

    private static string? HeaderOf(ApiException error, string name) =>
        error.HttpResponse?.Headers.FirstOrDefault(header => string.Equals(header.Key, name, StringComparison.OrdinalIgnoreCase)).Value;
}
