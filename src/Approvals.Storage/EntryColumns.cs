using Approvals.Application.Cluster;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Holds;
using Approvals.Domain.Inbox;
using Approvals.Domain.Participants;
using Approvals.Domain.Timers;
using Approvals.Domain.Voting;
using Approvals.Storage.Journal;
using NpgsqlTypes;
using static NpgsqlTypes.NpgsqlDbType;

namespace Approvals.Storage;

/// <summary>The columns that both databases write.</summary>
internal static class EntryColumns
{
    /// <summary>The columns of a state row that a create writes, and later only an erasure.</summary>
    public static IRowColumns<PendingEntry> Request(this IRowColumns<PendingEntry> entries) => entries
        .With("requester", Text, (pending, _) => pending.Entry.After.Request.Requester.Text)
        .With("priority", Smallint, (pending, _) => (short)pending.Entry.After.Request.Priority)
        .With("allow_self_approval", NpgsqlDbType.Boolean, (pending, _) => pending.Entry.After.Request.AllowSelfApproval)
        .With("created_at", TimestampTz, (pending, _) => pending.Entry.After.CreatedAt.UtcDateTime)
        .With("workflow_id", Text, (pending, _) => pending.Entry.After.Request.WorkflowId)
        .With("tags", Jsonb, (pending, _) => pending.State!.Tags)
        .Content();

    /// <summary>The columns of a state row that an erasure or a pseudonym rewrites in its commit.</summary>
    public static IRowColumns<PendingEntry> Content(this IRowColumns<PendingEntry> entries) => RequestColumns.AddTo(entries
        .With("title", Text, (pending, _) => pending.Entry.After.Request.Title)
        .With("request", Text, (pending, _) => pending.State!.Request));

    /// <summary>The columns of a state row that events change.</summary>
    public static IRowColumns<PendingEntry> State(this IRowColumns<PendingEntry> entries) => entries
        .With("version", Integer, (pending, _) => pending.Entry.After.Version)
        .With("head_hash", Text, (pending, _) => pending.Entry.After.HeadHash)
        .With("stage", Integer, (pending, _) => pending.Entry.After.Stage)
        .With("escalation_level", Integer, (pending, _) => pending.Entry.After.EscalationLevel)
        .With("status", Text, (pending, _) => pending.State!.Status)
        .With("updated_at", TimestampTz, (pending, _) => pending.Entry.After.UpdatedAt.UtcDateTime)
        .With("deadline", TimestampTz, (pending, _) => pending.State!.Deadline?.UtcDateTime)
        .With("decided_at", TimestampTz, (pending, _) => pending.State!.DecidedAt?.UtcDateTime)
        .With("ready_at", TimestampTz, (pending, _) => pending.Entry.After.ReadyAt?.UtcDateTime)
        .With("outcome", Text, (pending, _) => pending.State!.Outcome)
        .With("cause", Text, (pending, _) => pending.State!.Cause)
        .With("state", Text, (pending, _) => pending.State!.State);

    /// <summary>Shows that this version wrote the state. Otherwise, a trigger adds it to <see cref="OutdatedRequests"/>.</summary>
    public static IRowColumns<PendingEntry> DerivedVersion(this IRowColumns<PendingEntry> entries) => entries
        .With("derived_version", Integer, (pending, _) => pending.Entry.After.Version);

    /// <summary>The columns of a state row that are empty after a create.</summary>
    public static IRowColumns<PendingEntry> Remarks(this IRowColumns<PendingEntry> entries) => entries
        .With("paused_ms", Bigint, (pending, _) => pending.Entry.After.PausedMs)
        .With("result", Text, (pending, _) => StateRow.ResultOf(pending.Entry.After))
        .With("requests_changes", NpgsqlDbType.Boolean, (pending, _) => StateRow.RequestsChanges(pending.Entry.After))
        .With("comments", Text, (pending, _) => pending.State!.Comments)
        .With("remarks", Text, (pending, _) => pending.State!.Remarks);

    public static IRowColumns<JournalRow> Journal(this IRowColumns<JournalRow> rows) => rows
        .With("version", Integer, (_, row) => row.Version)
        .With("at", TimestampTz, (_, row) => row.At.UtcDateTime)
        .With("type", Text, (_, row) => row.Type)
        .With("payload", Text, (_, row) => row.Payload)
        .With("record", Text, (_, row) => row.Record)
        .With("prev_hash", Text, (_, row) => row.PrevHash)
        .With("hash", Text, (_, row) => row.Hash)
        .With("idempotency_key", Text, (_, row) => row.IdempotencyKey);

    public static IRowColumns<InboxRow> Inbox(this IRowColumns<InboxRow> rows) => rows
        .With("principal", Text, (_, row) => row.Principal)
        .With("open", NpgsqlDbType.Boolean, (_, row) => row.Open)
        .With("priority", Smallint, (pending, _) => (short)pending.Entry.After.Request.Priority)
        .With("created_at", TimestampTz, (pending, _) => pending.Entry.After.CreatedAt.UtcDateTime)
        .With("deadline", TimestampTz, (_, row) => row.Deadline?.UtcDateTime)
        .With("decided_at", TimestampTz, (pending, _) => pending.State!.DecidedAt?.UtcDateTime);

    public static IRowColumns<VoteRow> Vote(this IRowColumns<VoteRow> rows) => rows
        .With("principal", Text, (_, vote) => vote.Principal.Text)
        .With("verdict", Text, (_, vote) => EnumNames.Of(vote.Verdict))
        .With("at", TimestampTz, (_, vote) => vote.At.UtcDateTime);

    public static IRowColumns<AllowanceRow> Allowance(this IRowColumns<AllowanceRow> rows) => rows
        .With("call", Text, (_, row) => row.Call)
        .With("until", TimestampTz, (_, row) => row.Until.UtcDateTime)
        .With("uses_left", Integer, (_, row) => row.UsesLeft);

    public static IRowColumns<ReadyState> Ready(this IRowColumns<ReadyState> rows) => rows
        .With("freeze_id", Uuid, (_, ready) => ready.Freeze)
        .With("allowance_id", Uuid, (_, ready) => ready.Grounds.Allowance)
        .With("shard", Smallint, (pending, _) => (short)Shard.Of(pending.Entry.Id));

    public static IRowColumns<ScheduledTimer> Timer(this IRowColumns<ScheduledTimer> rows) => rows
        .With("kind", Smallint, (_, timer) => (short)timer.Kind)
        .With("due_at", TimestampTz, (_, timer) => timer.DueAt.UtcDateTime)
        .With("shard", Smallint, (pending, _) => (short)Shard.Of(pending.Entry.Id));
}
