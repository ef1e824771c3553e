using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Threading.Channels;
using Approvals.Application;
using Approvals.Application.Journal;

namespace Approvals.Storage.Journal;

/// <summary>Group commit: entries of many actors in few transactions. While batches are synced, the next one is collected. It uses no thread when idle.</summary>
internal sealed class GroupCommitter : IAsyncDisposable
{
    /// <summary>An entry that waits this long before it is sent fails: the database hangs, and the caller should rather come back later.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(5);

    private readonly Channel<PendingEntry> queue;
    private readonly TimeSpan longestWait;
    private readonly int batchSize;
    private readonly BatchWindow window;
    private readonly IReadOnlyList<Task> loops;

    // Only one writer collects a batch at a time. The fields below are used only by that writer, or under the lock.
    private readonly SemaphoreSlim collecting = new(1);
    private Queue<PendingEntry> deferred = new();
    private readonly HashSet<Guid> committing = [];

    private readonly BatchSplit split = new();
    private readonly CommitMeters meters = new(new Meter("Approvals.Storage"));

    public GroupCommitter(IReadOnlyList<IBatchWriter> writers, int capacity, int batchSize, TimeLimits? timeLimits = null)
    {
        this.batchSize = batchSize;
        longestWait = (timeLimits ?? TimeLimits.Standard).Scale(LongestWait);
        queue = Channel.CreateBounded<PendingEntry>(new BoundedChannelOptions(capacity));
        window = new BatchWindow(writers.Count);
        loops = [.. writers.Select((writer, number) => Task.Run(() => RunAsync(number, writer)))];
    }

    public async Task<AppendResult> AppendAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var pending = new PendingEntry(entry, cancellationToken);
        if (!queue.Writer.TryWrite(pending))
            throw new JournalOverloadedException("Too many commits are waiting for the database. Try again later.");
        window.Arrived(queue.Reader.Count);
        return await pending.Outcome.WaitAsync(cancellationToken);
    }

    /// <summary>Commits the entries that were queued, then stops.</summary>
    public async ValueTask DisposeAsync()
    {
        queue.Writer.TryComplete();
        await Task.WhenAll(loops);
        collecting.Dispose();
        meters.Dispose();
    }

    private async Task RunAsync(int number, IBatchWriter writer)
    {
        await using (writer)
        {
            while (await NextAsync(number) is { } batch)
            {
                var began = Stopwatch.GetTimestamp();
                await split.CommitAsync(writer, batch);
                meters.Record(batch.Count, Stopwatch.GetElapsedTime(began));
                lock (committing)
                    committing.ExceptWith(batch.Concat(batch.SelectMany(pending => pending.Linked)).Where(pending => !pending.Entry.IsCheck).Select(pending => pending.Entry.Id));
                window.Finished();
            }
        }
    }

    /// <returns>Null when no more entries will come.</returns>
    private async Task<List<PendingEntry>?> NextAsync(int number)
    {
        await collecting.WaitAsync();
        try
        {
            while (deferred.Count > 0 || await queue.Reader.WaitToReadAsync())
            {
                await window.WaitAsync(() => queue.Reader.Count + deferred.Count);
                var finished = window.NextFinish;
                var batch = CollectBatch();
                if (batch.Count > 0)
                {
                    window.Started(number, batch.Count);
                    return batch;
                }

                // The remaining entries wait for a batch in progress that contains an entry of the same approval.
                if (deferred.Count > 0)
                    await finished;
            }

            return null;
        }
        finally
        {
            collecting.Release();
        }
    }

    /// <summary>Collects the next batch. A second entry of an approval waits until the first is committed, because a statement does not see its own changes.</summary>
    private List<PendingEntry> CollectBatch()
    {
        var batch = new List<PendingEntry>();
        var leftOver = new List<PendingEntry>();
        lock (committing)
        {
            while (batch.Count < batchSize && (deferred.TryDequeue(out var pending) || queue.Reader.TryRead(out pending)))
            {
                if (pending.TryGiveUp(longestWait))
                    continue;
                if (pending.Entry.IsCheck || TryReserve(pending.Entry))
                    batch.Add(pending);
                else
                    leftOver.Add(pending);
            }
        }

        deferred = new Queue<PendingEntry>(leftOver.Concat(deferred));
        return batch;
    }

    /// <summary>Adds the approvals of the entry and of its linked entries to <see cref="committing"/>, either all or none.</summary>
    private bool TryReserve(JournalEntry entry)
    {
        if (entry.Linked.Count == 0)
            return committing.Add(entry.Id);
        List<Guid> ids = [entry.Id, .. entry.Linked.Select(linked => linked.Id)];
        if (committing.Overlaps(ids))
            return false;
        committing.UnionWith(ids);
        return true;
    }
}

internal sealed class CommitMeters(Meter meter) : IDisposable
{
    private readonly Histogram<int> size = meter.CreateHistogram(
        "approvals.commits.batch_size", null, "Number of writes and version checks sent to the database in one batch.", null,
        new InstrumentAdvice<int> { HistogramBucketBoundaries = [1, 2, 4, 8, 16, 32, 64, 128, 256] });

    private readonly Histogram<double> duration = meter.CreateHistogram(
        "approvals.commits.duration", "s", "Time taken by the database to commit a batch, including the sync to disk.", null,
        new InstrumentAdvice<double> { HistogramBucketBoundaries = [.001, .0025, .005, .01, .025, .05, .1, .25, .5, 1, 2.5, 5, 10] });

    public void Record(int entries, TimeSpan took)
    {
        size.Record(entries);
        duration.Record(took.TotalSeconds);
    }

    public void Dispose() => meter.Dispose();
}
