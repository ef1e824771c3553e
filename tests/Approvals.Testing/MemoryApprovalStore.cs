using Approvals.Application.Gateway;
using Approvals.Application.Journal;
using Approvals.Application.Timers;
using Approvals.Domain;
using Approvals.Domain.Audit;
using Approvals.Domain.Timers;

namespace Approvals.Testing;

/// <summary>
/// Keeps approvals in memory, for tests that set the database's clock or choose the order of commits. It accepts and rejects an entry by version, hash, time
/// and key, as <c>create.sql</c> and <c>append.sql</c> do. It knows no policies and no allowances.
/// </summary>
/// <param name="now">The database's clock.</param>
public sealed class MemoryApprovalStore(Func<DateTimeOffset> now)
{
    private readonly Lock gate = new();
    private readonly Dictionary<Guid, Approval> approvals = [];
    private readonly Dictionary<Guid, IReadOnlyList<JournalRow>> rows = [];
    private readonly Dictionary<Guid, IReadOnlyList<ScheduledTimer>> timers = [];
    private readonly Dictionary<(string Requester, string Key), KeyedApproval> keys = [];

    /// <summary>In the order in which they were created.</summary>
    public IReadOnlyList<Approval> All()
    {
        lock (gate)
            return [.. approvals.Values];
    }

    public Approval? Find(Guid id)
    {
        lock (gate)
            return approvals.GetValueOrDefault(id);
    }

    public LoadResult Load(IReadOnlyCollection<Guid> ids)
    {
        lock (gate)
            return new LoadResult(ids.Where(approvals.ContainsKey).ToDictionary(id => id, id => approvals[id]), now());
    }

    /// <summary>The events of the approval that were accepted, in order.</summary>
    public IReadOnlyList<JournalRow> Rows(Guid id)
    {
        lock (gate)
            return rows.GetValueOrDefault(id) ?? [];
    }

    public IReadOnlyList<DueTimer> Timers()
    {
        lock (gate)
            return [.. timers.SelectMany(entry => entry.Value.Select(timer => new DueTimer(entry.Key, timer.DueAt)))];
    }

    public KeyedApproval? FindByKey(string requester, string key)
    {
        lock (gate)
            return keys.GetValueOrDefault((requester, key));
    }

    /// <summary>What an entity answers to a create whose key another approval has. Null for every other command.</summary>
    public CommandResult? AnswerFromHolder(Guid id, ApprovalCommand command)
    {
        if (command is not ApprovalCommand.Create { Key: { } key } create || FindByKey(create.Request.Requester.Text, key.Text) is not { } holder || holder.Id == id)
            return null;
        return holder.BodyHash == key.BodyHash
            ? new CommandResult(Find(holder.Id), null, Changed: false)
            : new CommandResult(null, Refusal.KeyReused, Changed: false);
    }

    /// <summary>Sets the state and its timers, without a check and without events.</summary>
    public void Put(Approval approval)
    {
        lock (gate)
        {
            approvals[approval.Id] = approval;
            timers[approval.Id] = ScheduledTimer.Of(approval);
        }
    }

    public AppendResult Append(JournalEntry entry)
    {
        lock (gate)
        {
            var at = now();
            if (at < entry.NotBefore || at >= entry.NotAfter || !Fits(entry))
                return new AppendResult(at, entry.RejectionAt(at));
            if (!entry.IsCheck)
                Write(entry);
            return new AppendResult(at);
        }
    }

    private bool Fits(JournalEntry entry) => approvals.TryGetValue(entry.Id, out var known)
        ? known.Version == entry.ExpectedVersion && known.HeadHash == entry.ExpectedHeadHash
        : entry.IsCreate && !(entry.CreateKey is { } key && keys.ContainsKey((entry.After.Request.Requester.Text, key.Text)));

    private void Write(JournalEntry entry)
    {
        approvals[entry.Id] = entry.After;
        rows[entry.Id] = [.. Rows(entry.Id).Concat(entry.Rows).Select(row => entry.ErasedVersions.Contains(row.Version) ? row with { Payload = null } : row)];
        if (entry.Timers is { } due)
            timers[entry.Id] = due;
        if (entry.CreateKey is { } key)
            keys[(entry.After.Request.Requester.Text, key.Text)] = new KeyedApproval(entry.Id, key.BodyHash);
    }
}
