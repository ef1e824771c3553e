using System.Threading.Channels;
using Approvals.Application.Journal;
using Approvals.Domain;
using Microsoft.Extensions.Time.Testing;

namespace Approvals.Application.Tests.Journal;

public sealed class BatchLoaderTests
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60);

    private readonly FakeTimeProvider time = new();
    private readonly Channel<Query> queries = Channel.CreateUnbounded<Query>();
    private readonly BatchLoader loader;

    public BatchLoaderTests() => loader = new BatchLoader(
        ids =>
        {
            var query = new Query([.. ids]);
            queries.Writer.TryWrite(query);
            return query.Result.Task;
        },
        time);

    [Fact]
    public async Task Call_is_never_answered_by_a_query_that_began_before_it()
    {
        var id = Guid.NewGuid();
        var early = loader.LoadAsync(id);
        var first = await NextAsync();
        var late = loader.LoadAsync(id);
        var old = first.Answer();
        (await early).ShouldBeSameAs(old);
        var fresh = (await NextAsync()).Answer();
        (await late).ShouldBeSameAs(fresh);
    }

    [Fact]
    public async Task Calls_that_arrive_during_a_query_share_the_next_ones_of_at_most_500_ids()
    {
        List<Task<LoadResult>> calls = [loader.LoadAsync(Guid.NewGuid())];
        var first = await NextAsync();
        var ids = Enumerable.Range(0, 700).Select(_ => Guid.NewGuid()).ToList();
        calls.AddRange(ids.Append(ids[^1]).Select(loader.LoadAsync));
        loader.Count.ShouldBe(702);
        first.Answer();
        foreach (var chunk in ids.Chunk(500))
        {
            var query = await NextAsync();
            query.Ids.ShouldBe(chunk, ignoreOrder: true);
            query.Answer();
        }

        await Task.WhenAll(calls).WaitAsync(Deadline);
        loader.Count.ShouldBe(0);
    }

    [Fact]
    public async Task Query_that_hangs_holds_up_later_calls_only_for_a_moment()
    {
        var hanging = loader.LoadAsync(Guid.NewGuid());
        await NextAsync();
        var later = loader.LoadAsync(Guid.NewGuid());
        time.Advance(TimeSpan.FromMilliseconds(50));
        var result = (await NextAsync()).Answer();
        (await later).ShouldBeSameAs(result);
        hanging.IsCompleted.ShouldBeFalse();
    }

    [Fact]
    public async Task Calls_behind_two_queries_that_hang_share_one_query_however_long_they_wait()
    {
        _ = loader.LoadAsync(Guid.NewGuid());
        var first = await NextAsync();
        _ = loader.LoadAsync(Guid.NewGuid());
        time.Advance(TimeSpan.FromSeconds(1));
        await NextAsync();
        for (var i = 0; i < 1_000; i++)
        {
            _ = loader.LoadAsync(new Guid(i % 400, 0, 0, new byte[8]));
            time.Advance(TimeSpan.FromSeconds(1));
            await Task.Yield();
        }

        queries.Reader.Count.ShouldBe(0);
        first.Answer();
        (await NextAsync()).Ids.Count.ShouldBe(400);
    }

    [Fact]
    public async Task Failed_query_fails_only_its_own_calls()
    {
        var failing = loader.LoadAsync(Guid.NewGuid());
        var first = await NextAsync();
        var later = loader.LoadAsync(Guid.NewGuid());
        first.Result.SetException(new JournalUnavailableException("The database is away."));
        await Should.ThrowAsync<JournalUnavailableException>(failing);
        var result = (await NextAsync()).Answer();
        (await later).ShouldBeSameAs(result);
    }

    [Fact]
    public async Task Call_beyond_the_capacity_is_refused_at_once()
    {
        var id = Guid.NewGuid();
        for (var i = 0; i < 100_000; i++)
            _ = loader.LoadAsync(id);
        await Should.ThrowAsync<JournalOverloadedException>(loader.LoadAsync(id).WaitAsync(Deadline));
        loader.Count.ShouldBe(100_000);
    }

    private Task<Query> NextAsync() => queries.Reader.ReadAsync().AsTask().WaitAsync(Deadline);

    private sealed record Query(IReadOnlyList<Guid> Ids)
    {
        public TaskCompletionSource<LoadResult> Result { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        public LoadResult Answer()
        {
            var result = new LoadResult(new Dictionary<Guid, Approval>(), DateTimeOffset.UnixEpoch);
            Result.SetResult(result);
            return result;
        }
    }
}
