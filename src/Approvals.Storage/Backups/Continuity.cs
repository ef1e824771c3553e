using System.Data.Common;
using Approvals.Domain.Audit;
using Approvals.Storage.Restores;

namespace Approvals.Storage.Backups;

/// <summary>
/// Looks for the evidence that the previous database continues the backup, and therefore knows every later restriction. Without that
/// evidence, a restore is incomplete.
/// </summary>
internal sealed class Continuity
{
    private const string Subject = "the evidence that it continues the backup";
    private const string Conclusion = "so it does not continue the backup.";
    private const int PageSize = 1_000;

    /// <summary>The restores that no node has used yet.</summary>
    private const string UnusedRestoresSql = $"""
        SELECT at, position, hash FROM admin_log
        WHERE subject = '{RestoreEntries.Subject}' AND type = '{AdminChain.RestoreType}'
          AND at > coalesce((SELECT max(heartbeat_at) FROM cluster_nodes), (SELECT max(created_at) FROM approval_requests))
        ORDER BY position
        """;

    private static readonly DateTimeOffset Never = new(9000, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private readonly PreviousDatabase previous;
    private readonly SqlDatabase restored;

    /// <summary>Rows from this time on were written by an earlier attempt at this restore, and are not part of the backup.</summary>
    private DateTimeOffset backupEnd = Never;

    /// <summary>The newest entry of the backup's administration log.</summary>
    private LogEntry? lastEntry;

    private Continuity(PreviousDatabase previous, SqlDatabase restored)
    {
        this.previous = previous;
        this.restored = restored;
    }

    public PreviousDatabase Previous => previous;

    /// <summary>Notes where the backup ends. Call it before the restore writes anything.</summary>
    public static async Task<Continuity> BeginAsync(PreviousDatabase previous, SqlDatabase restored, CancellationToken token)
    {
        var continuity = new Continuity(previous, restored);
        var attempt = await continuity.FindEarlierAttemptAsync(token);
        continuity.backupEnd = attempt?.At ?? Never;
        continuity.lastEntry = await restored.Requests.QuerySingleOrDefaultAsync(
            "SELECT at, position, hash FROM admin_log WHERE position < @end ORDER BY position DESC LIMIT 1",
            new { end = attempt?.Position ?? long.MaxValue }, EntryOf, token);
        return continuity;
    }

    /// <returns>A sentence that names the missing evidence; null if there is none. A failed read is noted as damage instead.</returns>
    public async Task<string?> FindDoubtAsync(Action<long, string> progress, CancellationToken token)
    {
        if (await PreviousMarks.FindAsync(previous, restored, token) is { } mark)
            return $"The previous database {mark}, {Conclusion}";
        if (!await HasLogsAsync(token) || !await HasRequestsAsync(progress, token))
            return $"The previous database lacks changes that the backup has, {Conclusion}";
        if (!await WasUsedAfterwardAsync(token))
            return $"The previous database was not in use after the backup, {Conclusion}";
        return null;
    }

    private static LogEntry EntryOf(DbDataReader row) => new(row.Time(0), row.GetInt64(1), row.GetString(2));

    /// <summary>On SQLite, every attempt starts from a new copy of the backup.</summary>
    private async Task<LogEntry?> FindEarlierAttemptAsync(CancellationToken token)
    {
        if (restored.Dialect == SqlDialect.Sqlite)
            return null;
        foreach (var entry in await restored.Requests.QueryAsync(UnusedRestoresSql, null, EntryOf, token))
        {
            if (!await HasEntryAsync(entry, token))
                return entry;
        }

        return null;
    }

    private async Task<bool> HasEntryAsync(LogEntry entry, CancellationToken token)
    {
        const string Sql = "SELECT 1 FROM admin_log WHERE position = @Position AND hash = @Hash";
        return await previous.HasTableAsync(Subject, "admin_log", token)
            && await previous.TryQueryAsync(Subject, Sql, new { entry.Position, entry.Hash }, _ => true, token) is not [];
    }

    private async Task<bool> HasLogsAsync(CancellationToken token)
    {
        if (lastEntry is not null && !await HasEntryAsync(lastEntry, token))
            return false;
        return await HasRowsAsync("hash", "policy_changes WHERE true", "at < @backupEnd", [], token);
    }

    private async Task<bool> HasRequestsAsync(Action<long, string> progress, CancellationToken token)
    {
        var among = restored.Dialect.In("@ids");
        var collections = $"collected_decisions WHERE approval_id {among} AND collected_by IS NOT NULL";
        var compared = 0L;
        for (var after = Guid.Empty; await ReadPageAsync(after, token) is [.., var last] page; after = last.Id)
        {
            var ids = page.Select(head => head.Id).ToArray();
            var sql = $"SELECT id, head_hash FROM approval_requests WHERE id {among}";
            var heads = await previous.TryQueryAsync(Subject, sql, new { ids }, HeadOf, token) ?? page;
            var changed = page.Except(heads).Select(head => head.Id).ToArray();
            if (!await HasRowsAsync("hash", $"approval_audit_log WHERE approval_id {among}", "at < @backupEnd", changed, token))
                return false;
            if (!await HasRowsAsync("approval_id", collections, "(collected_at IS NULL OR collected_at < @backupEnd)", ids, token))
                return false;
            progress(compared += page.Count, "requests found in the previous database");
        }

        return true;
    }

    private static (Guid Id, string Hash) HeadOf(DbDataReader row) => (row.GetGuid(0), row.GetString(1));

    private Task<IReadOnlyList<(Guid Id, string Hash)>> ReadPageAsync(Guid after, CancellationToken token) =>
        restored.Unlimited.QueryAsync(
            $"SELECT id, head_hash FROM approval_requests WHERE id > @after ORDER BY id LIMIT {PageSize}", new { after }, HeadOf, token);

    /// <param name="rows">A table with a <c>WHERE</c> clause, which can use <c>@ids</c>.</param>
    /// <param name="isInBackup">A further condition for the rows of the restored database.</param>
    private async Task<bool> HasRowsAsync(string key, string rows, string isInBackup, Guid[] ids, CancellationToken token)
    {
        var sql = $"SELECT {key} FROM {rows}";
        var own = await restored.Unlimited.QueryAsync($"{sql} AND {isInBackup}", new { ids, backupEnd }, row => row.GetValue(0), token);
        if (own.Count == 0)
            return true;
        var theirs = await previous.TryQueryAsync(Subject, sql, new { ids }, row => row.GetValue(0), token) ?? own;
        return !own.Except(theirs).Any();
    }

    /// <summary>A later change or heartbeat is evidence. If no node ran at the backup, an unchanged database continues it.</summary>
    private async Task<bool> WasUsedAfterwardAsync(CancellationToken token)
    {
        var (table, isRunning) = restored.Dialect.Either(("cluster_nodes", "state <> 'gone'"), ("server_heartbeat", "is_running"));
        var heartbeatSql = $"SELECT max(heartbeat_at) FROM {table}";
        var own = await restored.Requests.QuerySingleOrDefaultAsync(heartbeatSql, null, row => row.TimeOrNull(0), token);
        if (own is null || await HasLaterChangeAsync(token))
            return true;
        if (!await previous.HasTableAsync(Subject, table, token))
            return false;
        var theirs = (await previous.TryQueryAsync(Subject, heartbeatSql, null, row => row.TimeOrNull(0), token))?[0];
        var wasRunning = await restored.Requests.QuerySingleOrDefaultAsync(
            $"SELECT EXISTS (SELECT 1 FROM {table} WHERE {isRunning})", null, row => row.GetBoolean(0), token);
        return theirs > own || (theirs == own && !wasRunning);
    }

    private async Task<bool> HasLaterChangeAsync(CancellationToken token)
    {
        const string LastPosition = "SELECT coalesce(max(position), 0) FROM ";
        var lastEvent = await restored.Requests.QuerySingleOrDefaultAsync(
            LastPosition + "approval_audit_log", null, row => row.GetInt64(0), token);
        // An outdated copy can be retired and reactivated without ever being used.
        return await IsBeyondAsync("approval_audit_log", "true", lastEvent)
            || await IsBeyondAsync("admin_log", $"type <> '{RestoreEntries.ReactivatedType}'", lastEntry?.Position ?? 0);

        async Task<bool> IsBeyondAsync(string table, string condition, long position)
        {
            var sql = $"{LastPosition}{table} WHERE {condition}";
            return await previous.HasTableAsync(Subject, table, token)
                && (await previous.TryQueryAsync(Subject, sql, null, row => row.GetInt64(0), token))?[0] > position;
        }
    }

    private sealed record LogEntry(DateTimeOffset At, long Position, string Hash);
}
