using System.Net;
using System.Security.Cryptography;
using System.Text;
using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Application.Keys;
using Approvals.Application.Timers;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Http.Authentication.ApiKeys;
using Approvals.Http.Errors;
using Approvals.Http.RateLimiting;
using Microsoft.Extensions.Caching.Memory;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Host.Tests.Auth;

public sealed class ApiKeyDirectoryTests : IDisposable
{
    private static readonly IPAddress Here = IPAddress.Parse("192.0.2.7");

    private readonly ManualTime time = new();
    private readonly FakeApiKeyStore store;
    private readonly AccessCache access;
    private readonly MemoryCache cache = new(new MemoryCacheOptions());
    private readonly ApiKeyDirectory keys;

    public ApiKeyDirectoryTests()
    {
        var database = new MemoryAccess(time);
        (store, access) = (database.Keys, database.Versions.NewCache(time));
        keys = new(
            new ConfiguredApiKeys([]), new ApiKeyLookup(store, access, new DatabaseClock(time), time), store, new RateLimitOptions { AnonymousPermitsPerMinute = 5 }, cache, time,
            NullLogger<ApiKeyDirectory>.Instance);
    }

    public void Dispose()
    {
        keys.Dispose();
        cache.Dispose();
    }

    [Fact]
    public void New_api_key_has_the_prefix_ak_and_is_unique()
    {
        var made = Enumerable.Range(0, 1000).Select(_ => ApiKeySecret.New()).ToHashSet(StringComparer.Ordinal);
        made.Count.ShouldBe(1000);
        made.ShouldAllBe(key => ApiKeySecret.HasForm(key) && key.StartsWith("ak_", StringComparison.Ordinal) && key.Length == 43);
        ApiKeySecret.PrefixOf("ak_0123456789").ShouldBe("ak_01234");
    }

    [Fact]
    public async Task Api_key_identifies_its_service_and_is_cached_for_two_seconds()
    {
        await access.RefreshAsync();
        var (secret, id) = StoreKey("ci", ["requester", "approver"], ["builders"]);
        var identity = (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        identity.Self.ShouldBe(Principal.Service("ci"));
        identity.Roles.ShouldBe(Roles.Requester | Roles.Approver);
        identity.Groups.ShouldBe([Principal.Group("builders")]);
        identity.KeyId.ShouldBe(id);
        var again = keys.FindAsync(secret, Here);
        again.IsCompletedSuccessfully.ShouldBeTrue();
        (await again).ShouldBeSameAs(identity);
        store.Reads.ShouldBe(1);
        time.Advance(TimeSpan.FromSeconds(2));
        (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        store.Reads.ShouldBe(2);
        store.Marked.ShouldBe([id]);

        time.Advance(TimeSpan.FromMinutes(1));
        await keys.FindAsync(secret, Here);
        store.Marked.ShouldBe([id, id]);
    }

    [Fact]
    public async Task Api_key_revoked_on_another_node_is_refused_after_two_seconds()
    {
        await access.RefreshAsync();
        var (secret, id) = StoreKey("ci");
        (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        await store.RevokeAsync(id, Testing.LoggedWrites.Call, default);
        time.Advance(TimeSpan.FromSeconds(2));
        (await keys.FindAsync(secret, Here)).ShouldBeNull();
    }

    [Fact]
    public async Task Api_key_revoked_on_this_node_is_refused_at_once_even_if_a_read_is_in_progress()
    {
        await access.RefreshAsync();
        var (secret, id) = StoreKey("ci");
        (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        time.Advance(TimeSpan.FromSeconds(2));
        var held = new TaskCompletionSource();
        store.Before = () => held.Task;
        var early = keys.FindAsync(secret, Here).AsTask();
        await store.RevokeAsync(id, Testing.LoggedWrites.Call, default);
        await access.CommittedAsync();
        store.Before = () => Task.CompletedTask;
        (await keys.FindAsync(secret, Here)).ShouldBeNull("it began after the revocation");
        held.SetResult();
        await early;
        (await keys.FindAsync(secret, Here)).ShouldBeNull("what was read before is not remembered");
    }

    [Fact]
    public async Task Api_key_is_refused_after_it_expires()
    {
        await access.RefreshAsync();
        var (secret, _) = StoreKey("ci", expiresAt: time.GetUtcNow().AddSeconds(1));
        (await keys.FindAsync(secret, Here))!.Expires.ShouldBe(time.GetUtcNow().AddSeconds(1));
        time.Advance(TimeSpan.FromSeconds(1));
        (await keys.FindAsync(secret, Here)).ShouldBeNull();
    }

    [Fact]
    public async Task Malformed_api_key_causes_no_database_read()
    {
        foreach (var text in new[] { "ak_", "ak_0123456789abcdef0123", "ak_" + new string('a', 39), "ak_" + new string('a', 41), "ak_" + new string('-', 40), "ak_" + new string('\u00e9', 40) })
            (await keys.FindAsync(text, Here)).ShouldBeNull();
        store.Reads.ShouldBe(0);
    }

    [Fact]
    public async Task Unknown_api_key_is_cached_and_concurrent_lookups_share_one_read()
    {
        await access.RefreshAsync();
        var wrong = ApiKeySecret.New();
        var held = new TaskCompletionSource();
        store.Before = () => held.Task;
        var all = Enumerable.Range(0, 5).Select(_ => keys.FindAsync(wrong, Here).AsTask()).ToList();
        held.SetResult();
        (await Task.WhenAll(all)).ShouldAllBe(identity => identity == null);
        (await keys.FindAsync(wrong, Here)).ShouldBeNull();
        store.Reads.ShouldBe(1);
    }

    [Fact]
    public async Task Address_with_too_many_unknown_api_keys_is_rate_limited_and_known_keys_still_work()
    {
        var (secret, _) = StoreKey("ci");
        (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        for (var i = 0; i < 4; i++)
            (await keys.FindAsync(ApiKeySecret.New(), Here)).ShouldBeNull();
        var refused = await Should.ThrowAsync<ProblemException>(async () => await keys.FindAsync(ApiKeySecret.New(), Here));
        refused.Problem.Kind.ShouldBe(ErrorKind.RateLimited);
        store.Reads.ShouldBe(5);
        time.Advance(TimeSpan.FromSeconds(2));
        (await keys.FindAsync(secret, Here)).ShouldNotBeNull();
        (await keys.FindAsync(ApiKeySecret.New(), IPAddress.Parse("192.0.2.8"))).ShouldBeNull();
    }

    [Fact]
    public async Task Lookups_that_fail_leave_their_places_to_later_ones()
    {
        var unknown = ApiKeySecret.New();
        store.Before = () => throw new JournalUnavailableException("down");
        for (var i = 0; i < 5; i++)
            await Should.ThrowAsync<JournalUnavailableException>(async () => await keys.FindAsync(unknown, Here));
        store.Reads.ShouldBe(5);
        store.Before = () => Task.CompletedTask;
        (await keys.FindAsync(unknown, IPAddress.Parse("192.0.2.8"))).ShouldBeNull();
    }

    private (string Secret, Guid Id) StoreKey(string name, string[]? roles = null, string[]? groups = null, DateTimeOffset? expiresAt = null)
    {
        var (secret, id) = (ApiKeySecret.New(), Guid.CreateVersion7());
        store.Keys[Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(secret)))] =
            new ApiKey
            {
                Id = id,
                Name = name,
                Prefix = ApiKeySecret.PrefixOf(secret),
                Roles = roles ?? ["requester"],
                Groups = groups ?? [],
                CreatedAt = DateTimeOffset.UnixEpoch,
                ExpiresAt = expiresAt,
                LastUsedAt = null,
            };
        return (secret, id);
    }
}
