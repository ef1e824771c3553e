using System.Collections.Concurrent;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Support;

/// <summary>
/// A journal over a <see cref="MemoryApprovalStore"/>. A test can hold writes back, take the journal down, and write as another node.
/// </summary>
internal sealed class FakeJournal : IJournal, IDueTimerSource
{
    private readonly TimeProvider time;
    private readonly MemoryApprovalStore store;
    private volatile TaskCompletionSource? held;

    public FakeJournal(TimeProvider time)
    {
        this.time = time;
        store = new MemoryApprovalStore(() => Now);
    }

    public ConcurrentQueue<JournalEntry> Appended { get; } = new();

    /// <summary>The number of appends and checks that passed the version check.</summary>
    public int Accepted => accepted;

    public ConcurrentQueue<int> Loads { get; } = new();

    /// <summary>How far the clock of the database is ahead of the node's.</summary>
    public TimeSpan ClockOffset { get; set; }

    public bool Down { get; set; }

    /// <summary>Queries for due timers get no answer.</summary>
    public bool ScansHang { get; set; }

    public int HangingScans { get; private set; }

    /// <summary>The next append is committed, but its answer is lost.</summary>
    public bool LoseNextAnswer { get; set; }

    /// <summary>Runs once, right before the version check of the next append, like a write of another node.</summary>
    public Action? BeforeNextAppend { get; set; }

    /// <summary>Runs before the version check of every append.</summary>
    public Action? BeforeEachAppend { get; set; }

    public int Waiting => waiting;

    private int waiting;
    private int accepted;

    public DateTimeOffset Now => time.GetUtcNow() + ClockOffset;

    public void Hold() => held = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);

    public void Release()
    {
        var holding = held;
        held = null;
        holding?.SetResult();
    }

    public Approval? Stored(Guid id) => store.Find(id);

    /// <summary>The events of the approval that were accepted, in order.</summary>
    public IReadOnlyList<JournalRow> Rows(Guid id) => store.Rows(id);

    public void Store(Approval approval) => store.Put(approval);

    /// <summary>Commits wait for a synchronous standby, which may lack what is read.</summary>
    public bool HasStandby { get; set; }

    /// <summary>The id of an approval whose state has a version that this node cannot read.</summary>
    public Guid? Unreadable { get; set; }

    /// <summary>Every load waits until this task has completed.</summary>
    public Task LoadsHeld { get; set; } = Task.CompletedTask;

    public async Task<LoadResult> LoadAsync(IReadOnlyCollection<Guid> ids, CancellationToken cancellationToken)
    {
        if (Down)
            throw new JournalUnavailableException("down");
        await LoadsHeld;
        Loads.Enqueue(ids.Count);
        if (Unreadable is { } unreadable && ids.Contains(unreadable))
            throw new UnreadableApprovalException(unreadable, new FormatException());
        return store.Load(ids) with { HasStandby = HasStandby };
    }

    public async Task<LoadResult> LoadSettledAsync(Guid id, CancellationToken cancellationToken)
    {
        var at = Now;
        if (held is { } holding)
            await holding.Task;
        return (await LoadAsync([id], cancellationToken)) with { DatabaseTime = at };
    }

    public async Task<AppendResult> AppendAsync(JournalEntry entry, CancellationToken cancellationToken)
    {
        Interlocked.Increment(ref waiting);
        if (held is { } holding)
            await holding.Task;
        Interlocked.Decrement(ref waiting);
        if (Down)
            throw new JournalUnavailableException("down");
        Appended.Enqueue(entry);
        var before = BeforeNextAppend;
        BeforeNextAppend = null;
        before?.Invoke();
        BeforeEachAppend?.Invoke();
        var result = store.Append(entry);
        if (!result.Accepted)
            return result;
        Interlocked.Increment(ref accepted);
        if (LoseNextAnswer)
        {
            LoseNextAnswer = false;
            throw new JournalUnavailableException("The answer got lost.");
        }

        return result;
    }

    public Task<KeyedApproval?> FindByKeyAsync(string requester, string idempotencyKey, CancellationToken cancellationToken) =>
        Task.FromResult(store.FindByKey(requester, idempotencyKey));

    public Task<DueTimerBatch> DueAsync(DueTimerQuery query, CancellationToken cancellationToken)
    {
        if (Down)
            throw new JournalUnavailableException("down");
        if (ScansHang)
        {
            HangingScans++;
            return new TaskCompletionSource<DueTimerBatch>().Task.WaitAsync(cancellationToken);
        }

        var due = store.Timers()
            .Where(timer => timer.DueAt >= (query.From ?? DateTimeOffset.MinValue)
                && (query.Shards.Contains(Shard.Of(timer.Id)) && timer.DueAt < Now + query.Horizon || query.Others.Contains(Shard.Of(timer.Id)) && timer.DueAt < Now - query.Overdue))
            .OrderBy(timer => timer.DueAt).Take(query.Limit).ToList();
        return Task.FromResult(new DueTimerBatch(due, Now, due.Count == query.Limit ? due[^1].DueAt : null));
    }
}
