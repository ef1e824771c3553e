using System.Collections.Concurrent;
using Approvals.Application.Journal;
using Approvals.Storage.Journal;
using Approvals.Testing;

namespace Approvals.Storage.Tests.Journal;

public sealed class GroupCommitterTests
{
    private readonly ConcurrentQueue<PausedWriter.Batch> begun = new();

    [Fact]
    public async Task Entries_that_arrive_during_a_commit_go_into_one_batch()
    {
        await using var committer = Committer(writers: 1);
        var first = AppendAsync(committer, Create());
        var held = await BegunAsync(1);
        var others = Enumerable.Range(0, 20).Select(_ => AppendAsync(committer, Create())).ToList();
        held[0].Release();
        (await first).Accepted.ShouldBeTrue();
        held = await BegunAsync(2);
        held[1].Entries.Count.ShouldBe(20);
        held[1].Release();
        (await Task.WhenAll(others)).ShouldAllBe(result => result.Accepted);
    }

    [Fact]
    public async Task Second_writer_commits_in_parallel_with_the_first()
    {
        await using var committer = Committer(writers: 2);
        var first = AppendAsync(committer, Create());
        await BegunAsync(1);
        var second = AppendAsync(committer, Create());
        var held = await BegunAsync(2);
        held[1].Release();
        await second;
        first.IsCompleted.ShouldBeFalse();
        held[0].Release();
        await first;
    }

    [Fact]
    public async Task Entries_of_one_approval_are_never_committed_in_parallel()
    {
        await using var committer = Committer(writers: 3);
        var created = Enumerable.Range(0, 5).Select(_ => Create().After).ToList();
        var appends = Enumerable.Range(0, 60)
            .Select(i => AppendAsync(committer, CommandSteps.Next(created[i % created.Count], DateTimeOffset.UnixEpoch, Some.Approve(Some.Ann))))
            .ToList();
        await ReleaseUntilAsync(() => appends.TrueForAll(append => append.IsCompleted));
        begun.Sum(batch => batch.Entries.Count).ShouldBe(60);
        begun.ShouldAllBe(batch => !batch.Overlapped);
    }

    [Fact]
    public async Task Approval_whose_commit_failed_can_be_written_again()
    {
        await using var committer = Committer(writers: 1);
        var vote = CommandSteps.Next(Create().After, DateTimeOffset.UnixEpoch, Some.Approve(Some.Ann));
        var first = AppendAsync(committer, vote);
        (await BegunAsync(1))[0].Gate.SetException(new JournalUnavailableException("No answer."));
        await Should.ThrowAsync<JournalUnavailableException>(first);
        var again = AppendAsync(committer, vote);
        (await BegunAsync(2))[1].Release();
        (await again).Accepted.ShouldBeTrue();
    }

    [Fact]
    public async Task Disposal_commits_the_queued_entries_and_disposes_the_writers()
    {
        var writers = new[] { new PausedWriter(begun), new PausedWriter(begun) };
        var committer = new GroupCommitter(writers, capacity: 100, batchSize: 2, TestTimeLimits.High);
        var appends = Enumerable.Range(0, 10).Select(_ => AppendAsync(committer, Create())).ToList();
        var disposal = committer.DisposeAsync().AsTask();
        await ReleaseUntilAsync(() => disposal.IsCompleted);
        (await Task.WhenAll(appends)).ShouldAllBe(result => result.Accepted);
        writers.ShouldAllBe(writer => writer.Disposed);
    }

    private GroupCommitter Committer(int writers) =>
        new([.. Enumerable.Range(0, writers).Select(_ => new PausedWriter(begun))], capacity: 100, batchSize: 256, TestTimeLimits.High);

    private static Task<AppendResult> AppendAsync(GroupCommitter committer, JournalEntry entry) => committer.AppendAsync(entry, default);

    private static JournalEntry Create() => CommandSteps.Create(Guid.CreateVersion7(), DateTimeOffset.UnixEpoch);

    private Task ReleaseUntilAsync(Func<bool> done) => Eventually.Async(() =>
    {
        foreach (var batch in begun)
            batch.Release();
        return done();
    });

    private async Task<IReadOnlyList<PausedWriter.Batch>> BegunAsync(int count)
    {
        await Eventually.Async(() => begun.Count >= count);
        return [.. begun];
    }
}
