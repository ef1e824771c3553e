using System.Data;
using Approvals.Application.Cluster;
using Approvals.Domain.Starting;
using Approvals.Domain.Voting;
using Approvals.Storage.Starting;
using static NpgsqlTypes.NpgsqlDbType;

namespace Approvals.Storage.Journal;

/// <summary>The statements that commit a batch, in one round trip. Only those with rows run, because even a part without rows costs the server some time.</summary>
internal sealed class PostgresBatchStatements
{
    private readonly BatchStatement check = new("Journal.check", statement => VersionCheck(statement));

    private readonly BatchStatement lockGroups = new(
        "Journal.lock-groups", statement => statement.Columns().With("key", Text, (pending, _) => pending.Entry.Group!.Key), judges: false);

    private readonly BatchStatement append = new("Journal.append", statement =>
    {
        VersionCheck(statement).State().Remarks()
            .With("group_id", Uuid, (pending, _) => pending.Group)
            .With("policy_changes", Bigint, (pending, _) => pending.Group is null ? null : pending.Entry.PolicyChanges);
        statement.Rows("journal_", pending => pending.Entry.Rows).Journal();
        statement.Rows<RunStart>("start_", pending => pending.Entry.Start is { } start ? [start] : [])
            .With("run", Text, (_, start) => start.Run)
            .With("at", TimestampTz, (_, start) => start.At.UtcDateTime);
        statement.Rows<StartGroup>("order_", pending => pending.Entry.Group is { } group ? [group] : [])
            .With("key", Text, (_, group) => group.Key)
            .With("revision", Bigint, (_, group) => group.Revision)
            .With("newest_at", TimestampTz, (_, group) => group.Newest?.OrderTime.UtcDateTime)
            .With("newest_id", Uuid, (_, group) => group.Newest?.Id)
            .With("is_held", NpgsqlTypes.NpgsqlDbType.Boolean, (_, group) => group.IsHeld)
            .With("state", Text, (_, group) => StartGroups.StateOf(group));
        // All inbox rows of a decided approval change in the same way, so they are not listed one by one.
        statement.Rows<DateTimeOffset?>("closed_", pending => pending.Entry.Closes ? [pending.State!.DecidedAt] : []).With("at", TimestampTz, (_, at) => at?.UtcDateTime);
        statement.Rows("vote_", pending => pending.Votes).Vote();
        statement.Rows<int>("unwake_", pending => pending.Entry.Timers is { } kept ? [kept.Aggregate(0, (bits, timer) => bits | 1 << (int)timer.Kind)] : [])
            .With("kept", Integer, (_, kept) => kept);
        Messages(statement);
    });

    private readonly BatchStatement amend = new("Journal.amend", statement =>
    {
        statement.Columns().With("head_hash", Text, (pending, _) => pending.Entry.After.HeadHash);
        statement.Rows("erased_", pending => pending.Entry.ErasedVersions).With("version", Integer, (_, version) => version);
        statement.Rows("forget_", pending => pending.Entry.ErasedVersions.Take(1));
        statement.Rows("inbox_", pending => pending.Inbox).Inbox();
        statement.Rows("unvote_", pending => pending.Entry.Votes.Where(vote => vote.Verdict == VoteRowVerdict.None)).With("principal", Text, (_, vote) => vote.Principal.Text);
        statement.Rows("wake_", pending => pending.Entry.Timers ?? []).Timer();
        statement.Rows("allowance_", pending => pending.Entry.Allowances ?? []).Allowance();
        statement.Rows<int>("disallow_", pending => pending.Entry.Allowances is { Count: 0 } ? [0] : []);
    }, judges: false);

    private readonly BatchStatement rewrite = new(
        "Journal.rewrite",
        statement => statement.Columns().Content().With("head_hash", Text, (pending, _) => pending.Entry.After.HeadHash),
        judges: false);

    private readonly BatchStatement create = new("Journal.create", statement =>
    {
        statement.Columns().State().Request()
            .With("not_before", TimestampTz, (pending, _) => pending.Entry.NotBefore?.UtcDateTime)
            .With("not_after", TimestampTz, (pending, _) => pending.Entry.NotAfter?.UtcDateTime)
            .With("policy_changes", Bigint, (pending, _) => pending.Entry.PolicyChanges)
            .With("freeze_changes", Bigint, (pending, _) => pending.Entry.FreezeChanges)
            .With("idempotency_key", Text, (pending, _) => pending.Entry.CreateKey?.Text)
            .With("key_scope", Text, (pending, _) => pending.Entry.CreateKey?.Scope)
            .With("uncovered_call", Text, (pending, _) => pending.Entry.UncoveredCall)
            .With("allowed_by", Uuid, (pending, _) => pending.Entry.AllowedBy)
            .With("body_hash", Text, (pending, _) => pending.Entry.CreateKey?.BodyHash);
        statement.Rows("journal_", pending => pending.Entry.Rows).Journal();
        statement.Rows<string>("search_", pending => [string.Join(' ', pending.State!.Words)]).With("words", Text, (_, words) => words);
        statement.Rows("inbox_", pending => pending.Inbox).Inbox();
        statement.Rows("vote_", pending => pending.Votes).Vote();
        statement.Rows("wake_", pending => pending.Entry.Timers ?? []).Timer();
        Messages(statement);
    });

    private readonly BatchStatement ready = new("Journal.ready", statement =>
    {
        statement.Columns().With("head_hash", Text, (pending, _) => pending.Entry.After.HeadHash);
        statement.Rows("ready_", pending => pending.Ready).Ready();
        statement.Rows<int>("unready_", pending => pending.Entry.After.Ready is null ? [0] : []);
    }, judges: false);

    private readonly BatchStatement standby = new("Postgres.standby", _ => { }, judges: false);

    /// <summary>In the order in which they run. Checks run first, because they need the state before the batch.</summary>
    public IReadOnlyList<BatchStatement> All => [check, lockGroups, append, amend, create, standby, ready, rewrite];

    /// <summary>Distributes a batch in the one order in which every node locks: appends by id, then creates by key. So two nodes never cause a deadlock.</summary>
    public void Fill(IReadOnlyList<PendingEntry> batch)
    {
        var appends = batch.Concat(batch.SelectMany(pending => pending.Linked)).Where(pending => pending.Entry is { IsCheck: false, IsCreate: false }).OrderBy(pending => pending.Entry.Id).ToList();
        check.Fill(batch.Where(pending => pending.Entry.IsCheck));
        standby.Fill(check.Entries);
        lockGroups.Fill(appends.Where(pending => pending.Entry.Group is not null));
        append.Fill(appends);
        amend.Fill(appends.Where(IsAmended));
        rewrite.Fill(appends.Where(pending => pending.State!.Request is not null));
        create.Fill(batch.Where(pending => pending.Entry is { IsCheck: false, IsCreate: true })
            .OrderBy(pending => pending.Entry.CreateKey is null ? "" : pending.Entry.After.Request.Requester.Text, StringComparer.Ordinal)
            .ThenBy(pending => pending.Entry.CreateKey?.Text, StringComparer.Ordinal)
            .ThenBy(pending => pending.Entry.Id));
        ready.Fill(appends.Concat(create.Entries).Where(pending => pending.Entry.ChangesReadiness));
    }

    private static bool IsAmended(PendingEntry pending) => pending.Entry is { ErasedVersions.Count: > 0 } or { Timers.Count: > 0 } or { Allowances: not null }
        || pending.Inbox.Any() || pending.Entry.Votes.Any(vote => vote.Verdict == VoteRowVerdict.None);

    private static IRowColumns<PendingEntry> VersionCheck(BatchStatement statement) => statement.Columns()
        .With("expected", Integer, (pending, _) => pending.Entry.ExpectedVersion)
        .With("freeze_changes", Bigint, (pending, _) => pending.Entry.FreezeChanges)
        .With("expected_hash", Text, (pending, _) => pending.Entry.ExpectedHeadHash)
        .With("not_before", TimestampTz, (pending, _) => pending.Entry.NotBefore?.UtcDateTime)
        .With("not_after", TimestampTz, (pending, _) => pending.Entry.NotAfter?.UtcDateTime);

    private static void Messages(BatchStatement statement) => statement.Rows("message_", pending => OutboxRow.Of(pending.Entry))
        .With("version", Integer, (_, message) => message.Event.Version)
        .With("shard", Smallint, (pending, _) => (short)Shard.Of(pending.Entry.Id))
        .With("priority", Smallint, (_, message) => (short)message.Event.Priority)
        .With("event", Text, (_, message) => EnumNames.Of(message.Event.Kind))
        .With("channels", Text, (_, message) => string.Join('\n', message.Event.Channels))
        // No name contains a line break, because control characters are rejected when a request arrives.
        .With("recipients", Text, (_, message) => string.Join('\n', message.Recipients));
}
