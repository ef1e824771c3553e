using Approvals.Application.Changes;
using Approvals.Application.Journal;

namespace Approvals.Application.Holds;

/// <summary>Keeps the occurrences of the freeze schedules stored ahead of time. Only a server has one, and every node runs it.</summary>
public sealed class OccurrenceWriter : IReconciler
{
    private const long Never = long.MinValue;

    /// <summary>Well within the stored weeks, and long enough that a passing failure to write does not fail any read.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(28);

    private readonly IFreezeScheduleStore store;
    private readonly TimeProvider time;
    private readonly SharedCall writes;

    private long writtenAt = Never;

    public OccurrenceWriter(IFreezeScheduleStore store, TimeProvider time)
    {
        this.store = store;
        this.time = time;
        writes = new SharedCall(WriteAsync);
    }

    public string Name => "freeze-schedules";

    public TimeSpan Interval => TimeSpan.FromMinutes(10);

    /// <summary>
    /// Precedes every read of the freezes. A node that starts while its database is down runs timers as soon as the database returns,
    /// so a write at startup alone would be too late.
    /// </summary>
    public Task EnsureWrittenAsync(CancellationToken cancellationToken)
    {
        var last = Volatile.Read(ref writtenAt);
        var isRecent = last != Never && time.GetElapsedTime(last) < MaxAge;
        return isRecent ? Task.CompletedTask : writes.RunAsync().WaitAsync(cancellationToken);
    }

    public async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        try
        {
            await writes.RunAsync().WaitAsync(cancellationToken);
        }
        catch (JournalException)
        {
            // Storage logs the outage, and the next call is early enough.
        }
    }

    private async Task WriteAsync()
    {
        var startedAt = time.GetTimestamp();
        await store.WriteOccurrencesAsync(CancellationToken.None);
        Volatile.Write(ref writtenAt, startedAt);
    }
}
