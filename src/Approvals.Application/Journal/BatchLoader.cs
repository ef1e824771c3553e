namespace Approvals.Application.Journal;

/// <summary>
/// Reads the states of many approvals with one query, because a round trip to the database costs more than a row. Calls that arrive while a query
/// runs share the next one, so a single caller never waits for others to come.
/// </summary>
/// <param name="load">Runs one query, as <see cref="IJournal.LoadAsync"/> does.</param>
#pragma warning disable CA1001 // A SemaphoreSlim holds nothing to release unless its wait handle is used.
public sealed class BatchLoader(Func<IReadOnlyCollection<Guid>, Task<LoadResult>> load, TimeProvider time)
#pragma warning restore CA1001
{
    private const int Capacity = 100_000;
    private const int MaxPerQuery = 500;

    /// <summary>After this time a query begins beside the one before, so that a connection that hangs or a large approval delays nobody else for long.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromMilliseconds(50);

    /// <summary>Only two at a time, because more would take the connections of all other work while the database is slow.</summary>
    private readonly SemaphoreSlim queries = new(2);

    private readonly Lock gate = new();

    /// <summary>The batch whose query has not begun, so that more ids can join it.</summary>
    private Batch? open;

    /// <summary>Completes when the query of the newest batch has ended.</summary>
    private Task newest = Task.CompletedTask;
    private int count;

    /// <summary>How many calls are not answered yet.</summary>
    public int Count => Volatile.Read(ref count);

    /// <summary>The result of a query for this approval, and perhaps for others, that begins after this call.</summary>
    /// <exception cref="JournalUnavailableException">The database did not answer.</exception>
    /// <exception cref="JournalOverloadedException">Too many calls are waiting.</exception>
    public async Task<LoadResult> LoadAsync(Guid id)
    {
        Batch? batch = null;
        try
        {
            if (Interlocked.Increment(ref count) > Capacity)
                throw new JournalOverloadedException("Too many approvals are waiting to be loaded. Try again later.");
            batch = Join(id);
            return await batch.Result;
        }
        catch (UnreadableApprovalException) when (batch is { Ids.Count: > 1 })
        {
            // One unreadable approval must not fail the others of its query, so each one is read alone.
            return await LoadAloneAsync(id);
        }
        finally
        {
            Interlocked.Decrement(ref count);
        }
    }

    private Task<LoadResult> LoadAloneAsync(Guid id)
    {
        lock (gate)
            return RunAsync([id]);
    }

    private Batch Join(Guid id)
    {
        lock (gate)
        {
            if (open is not { Ids.Count: < MaxPerQuery })
            {
                HashSet<Guid> ids = [];
                open = new Batch(ids, RunAsync(ids));
            }

            open.Ids.Add(id);
            return open;
        }
    }

    /// <summary>Is called under the lock, and leaves it at the first <c>await</c>.</summary>
    private async Task<LoadResult> RunAsync(HashSet<Guid> ids)
    {
        var (before, ended) = (newest, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        newest = ended.Task;
        await before.WaitAsync(LongestWait, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding | ConfigureAwaitOptions.SuppressThrowing);
        await queries.WaitAsync();
        lock (gate)
        {
            if (open?.Ids == ids)
                open = null;
        }

        try
        {
            return await load(ids);
        }
        finally
        {
            ended.SetResult();
            queries.Release();
        }
    }

    private sealed record Batch(HashSet<Guid> Ids, Task<LoadResult> Result);
}
