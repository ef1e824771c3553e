using System.Collections.Concurrent;
using Approvals.Application.Journal;

namespace Approvals.Storage.Journal;

/// <summary>
/// Separates entries that would delay their batch: an entry that the database rejects, and an entry whose row another transaction has locked. Only
/// the first batch with a locked row waits for the lock. The approval is then remembered, because every later batch with a command for it would wait
/// again. Later batches check its row without waiting, until the row is free.
/// </summary>
internal sealed class BatchSplit
{
    /// <summary>With more, all are forgotten, because an approval without another command would stay for ever. The next batch with one waits once more.</summary>
    public const int MostKnown = 1_000;

    private readonly ConcurrentDictionary<Guid, byte> knownLocked = new();

    /// <summary>Completes when every entry has its outcome.</summary>
    public async Task CommitAsync(IBatchWriter writer, List<PendingEntry> batch)
    {
        try
        {
            if (!knownLocked.IsEmpty && batch.FindAll(pending => pending.LocksRow && knownLocked.ContainsKey(pending.Entry.Id)) is { Count: > 0 } suspects)
                await SeparateLockedAsync(writer, batch, suspects, null);
            else
                await TryAsync(writer, batch);
        }
        catch (Exception fault)
        {
            // Catches every error, because without this writer the node would commit nothing more. Entries that already have an outcome keep it.
            var reason = fault switch
            {
                JournalUnavailableException => fault,
                // The lock is not on the row of one approval but on a whole table, for example by a migration or a backup.
                LockTimeoutException => LockedElsewhere(fault),
                _ => new JournalUnavailableException("The database rejected these entries: " + fault.Message, fault),
            };
            batch.ForEach(pending => pending.Fail(reason));
        }
    }

    private async Task TryAsync(IBatchWriter writer, List<PendingEntry> batch)
    {
        try
        {
            await writer.CommitAsync(batch);
        }
        catch (LockTimeoutException timeout)
        {
            await SeparateLockedAsync(writer, batch, batch.FindAll(pending => pending.LocksRow), timeout);
        }
        catch (Exception fault) when (fault is not JournalUnavailableException)
        {
            await SplitAsync(writer, batch, fault);
        }
    }

    /// <param name="timeout">The lock timeout of this batch; null when the batch was not tried yet.</param>
    private async Task SeparateLockedAsync(IBatchWriter writer, List<PendingEntry> batch, List<PendingEntry> candidates, LockTimeoutException? timeout)
    {
        var locked = await writer.LockedAsync([.. candidates.Select(pending => pending.Entry.Id)]);
        foreach (var free in candidates.Where(pending => !locked.Contains(pending.Entry.Id)))
            knownLocked.TryRemove(free.Entry.Id, out _);
        if (locked.Count == 0)
        {
            // After a timeout: the lock was released meanwhile, or it is on the key of a create or on a related row and not on the row of an
            // approval.
            await (timeout is null ? TryAsync(writer, batch) : SplitAsync(writer, batch, timeout));
            return;
        }

        var held = candidates.FindAll(pending => locked.Contains(pending.Entry.Id));
        if (batch.Except(held).ToList() is { Count: > 0 } others)
            await TryAsync(writer, others);
        // Checked a second time, because a commit of another node locks a row only for a moment.
        var still = await writer.LockedAsync(locked.ToList());
        foreach (var pending in held.Where(pending => still.Contains(pending.Entry.Id)))
        {
            if (knownLocked.Count >= MostKnown)
                knownLocked.Clear();
            knownLocked.TryAdd(pending.Entry.Id, 0);
            pending.Fail(LockedElsewhere(timeout));
        }

        if (held.FindAll(pending => !still.Contains(pending.Entry.Id)) is { Count: > 0 } freed)
            await TryAsync(writer, freed);
    }

    /// <summary>Splits the batch until the entry that the database rejects is alone, so that only this entry fails.</summary>
    private async Task SplitAsync(IBatchWriter writer, List<PendingEntry> batch, Exception fault)
    {
        if (batch.Count == 1)
        {
            batch[0].Fail(fault is LockTimeoutException ? LockedElsewhere(fault) : new JournalUnavailableException("The database rejected this entry: " + fault.Message, fault));
            return;
        }

        var half = batch.Count / 2;
        await TryAsync(writer, batch[..half]);
        // One failed entry may be the only locked one. But if several fail one after the other, all are probably locked, and each would wait for a
        // lock itself.
        if (half > 1 && fault is LockTimeoutException && batch[..half].TrueForAll(pending => pending.Outcome.IsFaulted))
            batch[half..].ForEach(pending => pending.Fail(LockedElsewhere(fault)));
        else
            await TryAsync(writer, batch[half..]);
    }

    /// <summary>This is not "unavailable", because the database answers and nothing was done.</summary>
    private static JournalOverloadedException LockedElsewhere(Exception? timeout) =>
        new("Another transaction holds a lock that this approval needs. No changes were made. Try again.", timeout) { IsLocked = true };
}
