using System.Text.Json;
using Approvals.Application.Cluster;
using Approvals.Application.Journal;
using Approvals.Domain.Audit;
using Approvals.Domain.Starting;
using Approvals.Domain.Voting;
using Approvals.Storage.Sqlite;
using Approvals.Storage.Starting;
using static NpgsqlTypes.NpgsqlDbType;

namespace Approvals.Storage.Journal;

/// <summary>Commits a batch in one transaction. SQLite runs in this process, so the clock of this process is the database's clock.</summary>
internal sealed class SqliteBatchWriter(SqliteDatabase database, TimeProvider time) : IBatchWriter
{
    private static readonly (EntryTable Table, string Sql) Created = Insert(
        EntryTable.Of<PendingEntry>("approval_requests", pending => [pending], entries => entries.Request().State().DerivedVersion()
            .With("idempotency_key", Text, (pending, _) => pending.Entry.CreateKey?.Text)
            .With("idempotency_body_hash", Text, (pending, _) => pending.Entry.CreateKey?.BodyHash)),
        "ON CONFLICT DO NOTHING");

    private static readonly (EntryTable Table, string Sql) Changed = Update(
        EntryTable.Of<PendingEntry>("approval_requests", pending => [pending], entries => entries.State().Remarks().DerivedVersion()));

    private static readonly (EntryTable Table, string Sql) Rewritten = Update(
        EntryTable.Of<PendingEntry>("approval_requests", pending => [pending], entries => entries.Content()),
        "rewrites = coalesce(rewrites, 0) + 1");

    private static readonly (EntryTable Table, string Sql) Ready = Insert(EntryTable.Ready);

    private static readonly (EntryTable Table, string Sql)[] Related =
    [
        Insert(EntryTable.Of<JournalRow>("approval_audit_log", pending => pending.Entry.Rows, rows => rows.Journal())),
        Insert(
            EntryTable.Inbox, "ON CONFLICT (approval_id, principal) DO UPDATE SET open = excluded.open, deadline = excluded.deadline, decided_at = excluded.decided_at"),
        Insert(EntryTable.Votes, "ON CONFLICT (principal, approval_id) DO UPDATE SET verdict = excluded.verdict, at = excluded.at"),
        Insert(EntryTable.Timers),
        Insert(EntryTable.Allowances),
        Insert(EntryTable.Words),
        Insert(EntryTable.Tags),
    ];

    public async Task CommitAsync(IReadOnlyList<PendingEntry> batch)
    {
        var (now, accepted) = await database.Writer.RunAsync(session => session.Transaction(() =>
        {
            // Times are stored in whole milliseconds, so that a time that is read equals the one that was written.
            var now = DateTimeOffset.FromUnixTimeMilliseconds(time.GetUtcNow().ToUnixTimeMilliseconds());
            return (now, batch.Select(pending => pending.Group is null ? Take(session, pending, now) : TakeLinked(session, pending, now)).ToList());
        }));
        for (var i = 0; i < batch.Count; i++)
            batch[i].Complete(now, accepted[i]);
    }

    /// <summary>Only one connection writes, so no other transaction has locked a row.</summary>
    public Task<IReadOnlySet<Guid>> LockedAsync(IReadOnlyCollection<Guid> ids) => Task.FromResult<IReadOnlySet<Guid>>(new HashSet<Guid>());

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    private static (EntryTable Table, string Sql) Insert(EntryTable table, string onConflict = "") => (
        table, $"INSERT INTO {table.Name} ({string.Join(", ", table.Columns)}) VALUES ({string.Join(", ", table.Columns.Select((_, i) => $"${i + 1}"))}) {onConflict}");

    private static (EntryTable Table, string Sql) Update(EntryTable table, params string[] otherChanges)
    {
        var changes = table.Columns.Select((column, i) => column == "comments" ? $"comments = coalesce(${i + 1}, comments)" : $"{column} = ${i + 1}");
        return (table, $"UPDATE {table.Name} SET {string.Join(", ", changes.Skip(1).Concat(otherChanges))} WHERE id = $1");
    }

    /// <summary>True if an allowance covers a request that would ask people, or no longer covers one that would ask nobody. <c>create.sql</c> says the same for PostgreSQL.</summary>
    private static bool HasOtherAllowance(SqliteSession session, JournalEntry entry, DateTimeOffset now) => entry switch
    {
        { UncoveredCall: { } call } => session.Scalar(
            """
            SELECT 1 FROM approval_allowances a
            WHERE a.call = $1 AND a.until > $2 AND NOT EXISTS (SELECT 1 FROM approval_requests r WHERE r.requester = $3 AND r.idempotency_key = $4)
              AND (a.uses_left > 0 OR EXISTS (SELECT 1 FROM approval_audit_log l WHERE l.approval_id = a.approval_id AND l.idempotency_key = $5))
            LIMIT 1
            """,
            call, now, entry.After.Request.Requester.Text, entry.CreateKey?.Text, entry.CreateKey?.Scope) is not null,
        { AllowedBy: { } approval } => session.Scalar("SELECT 1 FROM approval_allowances WHERE approval_id = $1 AND until > $2", approval, now) is null,
        _ => false,
    };

    /// <summary>Writes an entry and its linked entries, either all or none.</summary>
    private static bool TakeLinked(SqliteSession session, PendingEntry pending, DateTimeOffset now)
    {
        List<PendingEntry> group = [pending, .. pending.Linked];
        if (HavePoliciesChanged(session, pending.Entry) || !group.TrueForAll(member => IsInTime(member.Entry, now) && HasExpectedVersion(session, member.Entry)))
            return false;
        group.ForEach(member => Take(session, member, now));
        return true;
    }

    private static bool HavePoliciesChanged(SqliteSession session, JournalEntry entry) =>
        entry.PolicyChanges is { } expected && (long)session.Scalar("SELECT count(*) FROM policy_changes")! != expected;

    private static bool IsInTime(JournalEntry entry, DateTimeOffset now) => !(now < entry.NotBefore || now >= entry.NotAfter);

    private static bool HasExpectedVersion(SqliteSession session, JournalEntry entry) =>
        session.Scalar(
            $"""
            SELECT 1 FROM approval_requests
            WHERE id = $1 AND version = $2 AND head_hash = $3 AND ($4 IS NULL OR $4 = {FreezeSql.Revision})
            """,
            entry.Id, entry.ExpectedVersion, entry.ExpectedHeadHash, entry.FreezeChanges) is not null;

    private static bool HaveFreezesChanged(SqliteSession session, JournalEntry entry) =>
        entry.FreezeChanges is { } expected && (long)session.Scalar($"SELECT {FreezeSql.Revision}")! != expected;

    /// <summary>Claims the approval for a run, as <c>append.sql</c> does for PostgreSQL.</summary>
    private static bool TryClaim(SqliteSession session, Guid id, RunStart start) => session.Execute(
        $"""
        INSERT INTO collected_decisions AS c (approval_id, collected_by, collected_at)
        SELECT r.id, $2, $3 FROM approval_requests r WHERE r.id = $1 AND {RestoreSql.AfterApproval} IS NULL
        ON CONFLICT (approval_id) DO UPDATE
        SET collected_by = excluded.collected_by, collected_at = coalesce(c.collected_at, excluded.collected_at),
          key = CASE WHEN c.collected_by IS NULL THEN c.key || $4 ELSE c.key END
        WHERE c.collected_by IS NULL OR c.collected_by = excluded.collected_by
        """,
        id, start.Run, start.At, CollectedDecisions.KeySuffixOf(id)) == 1;

    private static bool HasGroupChanged(SqliteSession session, StartGroup group) =>
        (long)(session.Scalar("SELECT revision FROM start_groups WHERE key = $1", group.Key) ?? 0L) != group.Revision;

    private static void WriteGroup(SqliteSession session, StartGroup group) => session.Execute(
        """
        INSERT OR REPLACE INTO start_groups (key, revision, filled_revision, newest_at, newest_id, is_held, state)
        VALUES ($1, $2, $2, $3, $4, $5, $6)
        """,
        group.Key, group.Revision + 1, group.Newest?.OrderTime, group.Newest?.Id, group.IsHeld, StartGroups.StateOf(group));

    /// <returns>Whether the entry was accepted; null if the request has to be judged again.</returns>
    private static bool? Take(SqliteSession session, PendingEntry pending, DateTimeOffset now)
    {
        var (entry, state, id) = (pending.Entry, pending.State, pending.Entry.Id);
        if (entry.IsCreate && HavePoliciesChanged(session, entry))
            return session.Scalar("SELECT 1 FROM approval_requests WHERE id = $1", id) is null ? null : false;
        if (!IsInTime(entry, now) || (entry.IsCreate && HaveFreezesChanged(session, entry)))
            return false;
        if (entry.IsCreate && HasOtherAllowance(session, entry, now))
            return session.Scalar("SELECT 1 FROM approval_requests WHERE id = $1", id) is null ? null : false;
        if ((entry.IsCheck || !entry.IsCreate) && !HasExpectedVersion(session, entry))
            return false;
        if (entry.Group is not null && HasGroupChanged(session, entry.Group))
            return false;
        if (entry.Start is { } start && !TryClaim(session, id, start))
            return false;
        if (entry.Group is not null)
            WriteGroup(session, entry.Group);
        if (state is null)
            return true;
        // Nothing is created when the id or the idempotency key exists.
        if (Write(session, entry.IsCreate ? Created : Changed, pending) == 0)
            return false;
        if (entry.ErasedVersions.Count > 0)
            session.Execute("DELETE FROM approval_search WHERE approval_id = $1", id);
        // Only an erasure or a pseudonym changes the request.
        if (!entry.IsCreate && state.Request is not null)
            Write(session, Rewritten, pending);
        if (entry.Closes)
            session.Execute("UPDATE approval_assignees SET open = 0, deadline = NULL, decided_at = $2 WHERE approval_id = $1", id, state.DecidedAt);
        if (entry.Timers is not null)
            session.Execute("DELETE FROM approval_wakeups WHERE approval_id = $1", id);
        if (entry.Allowances is not null)
            session.Execute("DELETE FROM approval_allowances WHERE approval_id = $1", id);
        if (entry.ChangesReadiness)
        {
            session.Execute("DELETE FROM ready_requests WHERE approval_id = $1", id);
            Write(session, Ready, pending);
        }

        foreach (var vote in entry.Votes.Where(vote => vote.Verdict == VoteRowVerdict.None))
            session.Execute("DELETE FROM approval_votes WHERE principal = $1 AND approval_id = $2", vote.Principal.Text, id);
        foreach (var related in Related)
            Write(session, related, pending);
        foreach (var version in entry.ErasedVersions)
            session.Execute("UPDATE approval_audit_log SET payload = NULL WHERE approval_id = $1 AND version = $2 AND payload IS NOT NULL AND type <> 'erased'", id, version);
        foreach (var message in OutboxRow.Of(entry))
        {
            session.Execute(
                """
                INSERT INTO approval_intents (approval_id, version, shard, priority, created_at, event, channels, recipients)
                VALUES ($1, $2, $3, $4, $5, $6, $7, $8)
                """,
                id, message.Event.Version, Shard.Of(id), (int)message.Event.Priority, now, EnumNames.Of(message.Event.Kind),
                JsonSerializer.Serialize(message.Event.Channels), JsonSerializer.Serialize(message.Recipients));
        }

        return true;
    }

    /// <returns>The number of rows written.</returns>
    private static int Write(SqliteSession session, (EntryTable Table, string Sql) statement, PendingEntry pending) =>
        statement.Table.RowsOf(pending).Sum(row => session.Execute(statement.Sql, row));
}
