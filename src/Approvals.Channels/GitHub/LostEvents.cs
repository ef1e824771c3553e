using System.Text.Json;
using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Channels.GitHub;

/// <summary>
/// Fetches the events that GitHub could not deliver, because GitHub does not repeat them. Only the node that hosts shard 0 does this. It is also the way for events
/// where GitHub cannot reach the service.
/// </summary>
public sealed class LostEvents(
    GitHubApi github, DeploymentRequests requests, GitHubOptions options, IShards shards, BackgroundLoop loop, TimeProvider time, ILogger<LostEvents> log) : BackgroundService
{
    /// <summary>GitHub keeps deliveries for so long.</summary>
    private static readonly TimeSpan Kept = TimeSpan.FromDays(3);

    /// <summary>A delivery is listed when its attempt has ended, which may be some time after its date.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromMinutes(10);

    /// <summary>The limit for one page of the list, and for one event with all calls that it needs.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>Those that are done, by the id of the event, so that the next round does not begin with them again.</summary>
    private readonly Dictionary<string, DateTimeOffset> done = new(StringComparer.Ordinal);

    /// <summary>Those that have to be tried again.</summary>
    private readonly Dictionary<string, HookDelivery> open = new(StringComparer.Ordinal);

    /// <summary>Before when GitHub does not want to be asked about an event again.</summary>
    private readonly Dictionary<string, DateTimeOffset> paused = new(StringComparer.Ordinal);
    private readonly SteadyTime steady = new(time);

    private DateTimeOffset? checkedUntil;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(LostEvents), WatchAsync, stoppingToken);

    private async Task WatchAsync(CancellationToken cancellationToken)
    {
        for (var pause = options.SweepInterval; ; pause = options.SweepInterval)
        {
            await Task.Delay(pause, time, cancellationToken);
            if (!shards.Hosted.Contains((short)0))
            {
                // Another node goes on, and this one may have to begin anew later.
                checkedUntil = null;
                continue;
            }

            try
            {
                await ListAsync(cancellationToken);
            }
            catch (Exception failure) when (failure is GitHubException or HttpRequestException or TimeoutException)
            {
                log.LogWarning("Could not read the whole list of failed webhook deliveries from GitHub; trying again later: {Reason}", failure.Message);
                if (failure is GitHubException { RetryAfter: { } asked })
                    await Task.Delay(asked, time, cancellationToken);
            }

            // Because a long list may break off every time, we also act on a part of it.
            await TakeOpenAsync(cancellationToken);
        }
    }

    private async Task<T> WithinAsync<T>(Func<CancellationToken, Task<T>> work, CancellationToken cancellationToken)
    {
        using var timeout = new CancellationTokenSource(Timeout, time);
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken, timeout.Token);
        try
        {
            return await work(limit.Token);
        }
        catch (OperationCanceledException late) when (timeout.IsCancellationRequested && !cancellationToken.IsCancellationRequested)
        {
            throw new TimeoutException($"GitHub did not respond within {Timeout.TotalSeconds} s", late);
        }
    }

    /// <summary>Notes the events page by page. The next round looks at the same time again unless the last page was read.</summary>
    private async Task ListAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        var since = checkedUntil - Overlap ?? now - Kept;
        foreach (var old in done.Where(entry => entry.Value < since).Select(entry => entry.Key).ToList())
            done.Remove(old);
        Uri? page = null;
        do
        {
            var (failed, next) = await WithinAsync(limit => github.FailedDeliveriesAsync(since, page, limit), cancellationToken);
            foreach (var delivery in failed.Where(delivery => GitHubEvent.IsKnown(delivery.Event) && !done.ContainsKey(delivery.Guid)))
                open[delivery.Guid] = delivery;
            page = next;
        }
        while (page is not null);

        checkedUntil = now;
    }

    private async Task TakeOpenAsync(CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow();
        foreach (var delivery in open.Values.Where(delivery => !(paused.GetValueOrDefault(delivery.Guid) > steady.GetUtcNow())).OrderBy(delivery => delivery.DeliveredAt).ToList())
        {
            paused.Remove(delivery.Guid);
            if (delivery.DeliveredAt >= now - Kept && !await IsDoneAsync(delivery, cancellationToken))
                continue;
            open.Remove(delivery.Guid);
            done[delivery.Guid] = delivery.DeliveredAt;
        }
    }

    /// <returns>False when the event has to be tried again.</returns>
    private async Task<bool> IsDoneAsync(HookDelivery delivery, CancellationToken cancellationToken)
    {
        try
        {
            var refusal = await WithinAsync(
                async limit => (await github.DeliveryAsync(delivery.Id, limit)).Request is { } sent
                    ? await requests.TakeAsync(delivery.Event, JsonSerializer.SerializeToUtf8Bytes(sent.Payload, GitHubJson.Default.JsonElement), limit)
                    : null,
                cancellationToken);
            if (refusal is null)
                return true;
            log.LogWarning("Could not create a request for GitHub event {Event}; trying again later: {Reason}", delivery.Guid, refusal.Detail);
            return false;
        }
        catch (JsonException malformed)
        {
            log.LogWarning("Could not read GitHub event {Event}, so it is skipped: {Reason}", delivery.Guid, malformed.Message);
            return true;
        }
        catch (Exception failure) when (failure is HttpRequestException or TimeoutException or JournalException or GitHubException)
        {
            // The limit is that of one organisation, so the events of others do not wait.
            if (failure is GitHubException { RetryAfter: { } asked })
                paused[delivery.Guid] = steady.GetUtcNow() + asked;
            log.LogWarning("Could not handle GitHub event {Event}; trying again later: {Reason}", delivery.Guid, failure.Message);
            return false;
        }
    }
}
