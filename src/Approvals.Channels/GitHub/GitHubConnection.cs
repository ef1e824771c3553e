using System.Collections.Concurrent;
using Approvals.Channels.GitHub.Transport;
using Octokit;

namespace Approvals.Channels.GitHub;

/// <summary>
/// Runs Octokit calls. After a rate limit response, calls for the same installation fail without being sent until the delay has passed, because GitHub may ban an
/// app that keeps calling. Calls have no timeout here, because each caller sets one with its cancellation token.
/// </summary>
public sealed class GitHubConnection(GitHubOptions options, IHttpClientFactory http, TimeProvider time)
{
    private readonly HttpClient client = http.CreateChannelClient();

    /// <summary>The most recent rate limit of each installation.</summary>
    private readonly ConcurrentDictionary<long, RateLimitPause> pauses = new();

    /// <summary>The API root, with a trailing slash.</summary>
    public Uri Root { get; } = new(options.BaseUrl.AbsoluteUri.TrimEnd('/') + "/");

    /// <exception cref="GitHubException">GitHub rejected the call, or its rate limit still applies.</exception>
    internal async Task<T> CallAsync<T>(GitHubCredential credential, Func<IGitHubClient, Task<T>> call, CancellationToken cancellationToken)
    {
        if (pauses.TryGetValue(credential.Installation, out var pause) && RemainderOf(pause) is { Ticks: > 0 } remainder)
            throw new GitHubException(pause.Status, $"Waiting for GitHub's rate limit to reset. {pause.Message}", isRateLimited: true, remainder);
        try
        {
            return await GitHubHandler.CallAsync(client, Root, credential.Token, GitHubJson.Default, call, cancellationToken);
        }
        catch (ApiException error)
        {
            var (status, message, now) = ((int)error.StatusCode, GitHubErrors.MessageOf(error), time.GetUtcNow());
            if (GitHubErrors.RateLimitDelayOf(error, now) is not { } delay)
                throw new GitHubException(status, message, isRateLimited: false, GitHubErrors.RetryAfterOf(error, now));
            var started = new RateLimitPause(time.GetTimestamp(), delay, status, message);
            pauses.AddOrUpdate(credential.Installation, started, (_, earlier) => RemainderOf(earlier) > delay ? earlier : started);
            throw new GitHubException(status, message, isRateLimited: true, delay);
        }
    }

    private TimeSpan RemainderOf(RateLimitPause pause) => pause.Delay - time.GetElapsedTime(pause.Timestamp);

    private sealed record RateLimitPause(long Timestamp, TimeSpan Delay, int Status, string Message);
}
