using System.Collections.Concurrent;
using System.Collections.Frozen;
using System.Net;
using System.Threading.RateLimiting;
using Approvals.Application;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Approvals.Host.Api.Errors;
using Approvals.Host.Auth.Tokens;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Microsoft.Extensions.Caching.Memory;

namespace Approvals.Host.Auth.ApiKeys;

/// <summary>
/// Finds the identity of an API key. Keys of the configuration are in memory. Keys that operators created are read from the database, because a new
/// key must work on every node at once. The result is cached for two seconds, because a revoked key must not work on any node after five.
/// </summary>
public sealed class ApiKeyDirectory(
    ConfiguredApiKeys configured, IApiKeyStore store, RateLimitOptions limits, IMemoryCache cache, TimeProvider time, ILogger<ApiKeyDirectory> log,
    TimeLimits? timeLimits = null) : IDisposable
{
    /// <summary>How long a valid key is cached, counted from the beginning of the read by the monotonic clock, which nobody sets.</summary>
    public static readonly TimeSpan ValidKeyCacheDuration = TimeSpan.FromSeconds(2);

    /// <summary>How long a text that is no key is cached. This may be long, because a key is stored before its holder gets it.</summary>
    public static readonly TimeSpan UnknownKeyCacheDuration = TimeSpan.FromMinutes(1);

    /// <summary>Longer than a key counts as valid, because a holder whose key was valid a while ago is no stranger who guesses.</summary>
    private static readonly MemoryCacheEntryOptions ForKeys = new() { AbsoluteExpirationRelativeToNow = TimeSpan.FromHours(1), Size = 1 };

    private static readonly MemoryCacheEntryOptions ForUnknownTexts = new() { AbsoluteExpirationRelativeToNow = UnknownKeyCacheDuration, Size = 1, Priority = CacheItemPriority.Low };

    /// <summary>
    /// The most concurrent reads for texts that were never a valid key, so that a flood of them leaves database connections for other reads.
    /// </summary>
    private const int MaxUnknownReads = 3;

    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(2);

    private readonly ConcurrentDictionary<TokenDigest, Lazy<Task<Entry>>> readings = new();
    private readonly ConcurrentDictionary<Guid, bool> marking = new();
    private readonly SemaphoreSlim unknownReads = new(MaxUnknownReads);
    private readonly PartitionedRateLimiter<IPAddress?> unknownKeys =
        PartitionedRateLimiter.Create<IPAddress?, string>(address => LimitOf(limits).For(RateLimitPolicy.NetworkOf(address)));

    private int revocations;

    /// <summary>Returns null for a text that is no key, and for a key that was revoked or has expired.</summary>
    /// <param name="address">The client's address. Each address may send a limited number of unknown keys per minute.</param>
    /// <exception cref="ProblemException">The address has sent too many unknown keys (429).</exception>
    /// <exception cref="JournalUnavailableException">The database does not answer.</exception>
    /// <exception cref="JournalOverloadedException">Too many unknown keys are being looked up.</exception>
    public ValueTask<Identity?> FindAsync(ReadOnlySpan<char> key, IPAddress? address)
    {
        if (configured.Find(key) is { } identity)
            return new(identity);
        if (!ApiKeySecret.HasForm(key))
            return default;
        var digest = TokenDigest.Of(key);
        var known = Cached(digest);
        if (known is not null && IsFresh(known))
            return new(known.Identity);
        return new(known?.Identity is null ? ReadUnknownAsync(digest, address) : ReadAsync(digest, LookUpAsync));
    }

    /// <summary>Why <see cref="FindAsync"/> has just returned null for this key.</summary>
    public ApiKeyStatus RecentStatusOf(ReadOnlySpan<char> key) => Cached(TokenDigest.Of(key))?.Status ?? ApiKeyStatus.Unknown;

    /// <summary>Called after a key was revoked on this node. From now on the key does not work here, because every key is read again that was read before.</summary>
    public void Forget()
    {
        Interlocked.Increment(ref revocations);
        readings.Clear();
    }

    /// <summary>Returns those of these keys that are still valid; null when the database does not answer.</summary>
    public async Task<IReadOnlySet<Guid>?> LiveAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken)
    {
        try
        {
            return await store.LiveAsync(ids, cancellationToken);
        }
        catch (JournalException)
        {
            return null;
        }
    }

    public void Dispose()
    {
        unknownReads.Dispose();
        unknownKeys.Dispose();
    }

    private static RateLimitPolicy LimitOf(RateLimitOptions limits) => new("minute", limits.AnonymousPermitsPerMinute);

    private Entry? Cached(TokenDigest digest) => cache.Get<Entry>((nameof(ApiKeyDirectory), digest));

    private bool IsFresh(Entry entry) => entry.Identity is null
        ? time.GetElapsedTime(entry.ReadAt) < UnknownKeyCacheDuration
        : time.GetElapsedTime(entry.ReadAt) < ValidKeyCacheDuration && entry.Revocations == Volatile.Read(ref revocations) && (entry.Identity.Expires ?? DateTimeOffset.MaxValue) > time.GetUtcNow();

    /// <summary>All requests that ask for the same key at the same time share one read.</summary>
    private async Task<Identity?> ReadAsync(TokenDigest digest, Func<TokenDigest, Task<Entry>> read)
    {
        var reading = readings.GetOrAdd(digest, _ => new Lazy<Task<Entry>>(() => read(digest)));
        try
        {
            return (await reading.Value).Identity;
        }
        finally
        {
            readings.TryRemove(new(digest, reading));
        }
    }

    /// <summary>Looks up a text that was not known to be a key, within the limits for such texts.</summary>
    private async Task<Identity?> ReadUnknownAsync(TokenDigest digest, IPAddress? address)
    {
        using var permit = unknownKeys.AttemptAcquire(address);
        if (!permit.IsAcquired)
        {
            var seconds = RateLimitPolicy.SecondsUntilMore(permit);
            throw new ProblemException(new Problem(ErrorKind.RateLimited, "Too many requests with unknown API keys came from this IP address. Try again later.") { RetryAfter = seconds, Limit = LimitOf(limits) });
        }

        return await ReadAsync(digest, LookUpInTurnAsync);
    }

    private async Task<Entry> LookUpInTurnAsync(TokenDigest digest)
    {
        if (!await unknownReads.WaitAsync((timeLimits ?? TimeLimits.Standard).Scale(LongestWait)))
            throw new JournalOverloadedException("Too many API key lookups are in progress. Try again later.");
        try
        {
            return await LookUpAsync(digest);
        }
        finally
        {
            unknownReads.Release();
        }
    }

    private async Task<Entry> LookUpAsync(TokenDigest digest)
    {
        var (began, before) = (time.GetTimestamp(), Volatile.Read(ref revocations));
        // Not cancelled with the request, because other requests may wait for the same result.
        var found = await store.FindAsync(digest.ToHex(), CancellationToken.None);
        var entry = new Entry(found is { Status: ApiKeyStatus.Valid } ? IdentityOf(found.Key) : null, found?.Status ?? ApiKeyStatus.Unknown, began, before);
        cache.Set((nameof(ApiKeyDirectory), digest), entry, entry.Identity is null ? ForUnknownTexts : ForKeys);
        if (found is { Status: ApiKeyStatus.Valid, IsUseUnknown: true } && marking.TryAdd(found.Key.Id, value: true))
            _ = MarkUsedAsync(found.Key.Id);
        return entry;
    }

    /// <summary>Runs beside the request and at most once a minute for each key, because the time of the last use is not worth a delay.</summary>
    private async Task MarkUsedAsync(Guid id)
    {
        try
        {
            await store.MarkUsedAsync(id, CancellationToken.None);
        }
        catch (Exception failure)
        {
            log.LogDebug("Could not record the last use of API key {Id}: {Reason}", id, failure.Message);
        }
        finally
        {
            marking.TryRemove(id, out _);
        }
    }

    private static Identity IdentityOf(ApiKey key) => new(
        Principal.Service(key.Name), key.Groups.Select(Principal.Group).ToFrozenSet(), key.Roles.Aggregate(Roles.None, (roles, name) => roles | (RoleNames.Find(name) ?? Roles.None)))
    {
        Expires = key.ExpiresAt,
        KeyId = key.Id,
        Agent = key.Agent,
    };

    /// <param name="Revocations">How many keys had been revoked on this node when the read began.</param>
    private sealed record Entry(Identity? Identity, ApiKeyStatus Status, long ReadAt, int Revocations);
}
