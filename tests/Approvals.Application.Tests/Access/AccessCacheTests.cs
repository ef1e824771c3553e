using Approvals.Application.Access;
using Approvals.Application.Journal;
using Approvals.Testing;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Application.Tests.Access;

public sealed class AccessCacheTests : IAsyncLifetime
{
    private readonly MemoryAccessStore store = new();
    private readonly FakeTimeProvider time = new();
    private readonly AccessCache cache;
    private string? stored = "old";
    private int loads;

    public AccessCacheTests() => cache = store.NewCache(time);

    public Task InitializeAsync() => cache.RefreshAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Value_is_loaded_once_until_the_token_of_its_scope_changes()
    {
        await GetAsync(AccessScope.People);
        store.Change(AccessScope.Keys);
        await cache.RefreshAsync();
        await GetAsync(AccessScope.People);
        loads.ShouldBe(1);

        Write(AccessScope.People);
        await cache.RefreshAsync();
        (await GetAsync(AccessScope.People)).ShouldBe("new");
    }

    [Fact]
    public async Task Concurrent_misses_share_one_load_and_its_late_answer_is_discarded()
    {
        var answer = new TaskCompletionSource();
        var early = Task.WhenAll(GetAsync(AccessScope.People, answer.Task), GetAsync(AccessScope.People, answer.Task));
        loads.ShouldBe(1);
        Write(AccessScope.People);
        await cache.CommittedAsync();
        answer.SetResult();
        (await early).ShouldBe(["old", "old"]);
        (await GetAsync(AccessScope.People)).ShouldBe("new");
    }

    [Fact]
    public async Task Load_with_another_token_is_returned_but_not_cached()
    {
        Write(AccessScope.People);
        (await GetAsync(AccessScope.People)).ShouldBe("new");
        await GetAsync(AccessScope.People);
        loads.ShouldBe(2);
    }

    [Fact]
    public async Task Failures_and_unknown_values_are_not_cached()
    {
        store.IsDown = true;
        await Should.ThrowAsync<JournalUnavailableException>(() => GetAsync(AccessScope.Keys));
        (store.IsDown, stored) = (false, null);
        (await GetAsync(AccessScope.Keys)).ShouldBeNull();
        stored = "found";
        (await GetAsync(AccessScope.Keys)).ShouldBe("found");
    }

    [Theory]
    [InlineData(AccessScope.Keys, 2)]
    [InlineData(AccessScope.Sessions, 600)]
    [InlineData(AccessScope.People, 600)]
    [InlineData(AccessScope.Policies, 600)]
    public async Task Entry_outlives_the_last_successful_refresh_only_by_the_maximum_age(AccessScope scope, int seconds)
    {
        await GetAsync(scope);
        time.Advance(TimeSpan.FromSeconds(1));
        await cache.RefreshAsync();
        store.IsDown = true;
        time.Advance(TimeSpan.FromSeconds(seconds) - TimeSpan.FromMilliseconds(1));
        (await GetAsync(scope)).ShouldBe("old");
        time.Advance(TimeSpan.FromMilliseconds(1));
        await Should.ThrowAsync<JournalUnavailableException>(() => GetAsync(scope));
    }

    [Fact]
    public async Task Writer_whose_refresh_fails_leaves_no_outdated_entry()
    {
        await GetAsync(AccessScope.Sessions);
        Write(AccessScope.Sessions);
        store.IsDown = true;
        await cache.CommittedAsync();
        store.IsDown = false;
        (await GetAsync(AccessScope.Sessions)).ShouldBe("new");
    }

    [Fact]
    public async Task Full_generation_starts_over()
    {
        await GetAsync(AccessScope.People);
        var other = Task.FromResult(new Versioned<int>(store.TokenOf(AccessScope.People), 0));
        for (var key = 1; key < AccessCache.Capacity; key++)
            await cache.GetAsync(AccessScope.People, key, () => other);
        await GetAsync(AccessScope.People);
        await GetAsync(AccessScope.People);
        loads.ShouldBe(2);
    }

    private void Write(AccessScope scope)
    {
        stored = "new";
        store.Change(scope);
    }

    private Task<string?> GetAsync(AccessScope scope, Task? answer = null) => cache.GetAsync(scope, "key", async () =>
    {
        loads++;
        var snapshot = new Versioned<string?>(store.TokenOf(scope), stored);
        await (answer ?? Task.CompletedTask);
        return snapshot;
    });
}
