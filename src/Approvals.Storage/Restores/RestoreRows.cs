using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Restores;

/// <summary>The only writer of <c>incomplete_restores</c>. Every method runs in the caller's transaction.</summary>
/// <remarks>A restore takes a constant number of statements, because no request is rewritten.</remarks>
internal sealed class RestoreRows(SqlDialect dialect)
{
    private const string BackupPrefix = "backup:";
    private const string LastPosition = "(SELECT coalesce(max(position), 0) FROM approval_audit_log)";
    private const string Now = "date_trunc('milliseconds', clock_timestamp())";

    /// <summary>A sign-out or the use of a link may be among the lost changes.</summary>
    private const string EndSessionsAndLinks = $"""
        DELETE FROM sessions;
        DELETE FROM session_renewals;
        DELETE FROM device_codes;
        DELETE FROM recovery_links;
        DELETE FROM passkey_challenges;
        UPDATE invitations SET expires_at = {Now} WHERE expires_at > {Now}
        """;

    private static readonly AdminCall Server = new(ServerNames.Server);

    private readonly AdminLogWriter log = new(dialect);

    public static bool IsBackupMark(string entryHash) => entryHash.StartsWith(BackupPrefix, StringComparison.Ordinal);

    /// <summary>
    /// The mark is a started restore, which version 0.5.0 also makes final at startup. It has no entry in the administration log, because
    /// that chain must stay the same as the original's. A database from before 0.5.0 has no table for it.
    /// </summary>
    public static void MarkAsBackup(SqliteConnection copy, DateTimeOffset now)
    {
        if (!copy.ExecuteScalar<bool>("SELECT count(*) FROM sqlite_master WHERE name = 'incomplete_restores'"))
            return;
        copy.Execute(
            $"""
            INSERT INTO incomplete_restores (entry_hash, at, last_position, is_final, needs_review)
            VALUES (@mark, @at, {LastPosition}, false, true)
            """,
            new { mark = $"{BackupPrefix}{Guid.NewGuid():N}", at = now.ToUnixTimeMilliseconds() });
    }

    /// <summary>Records a restore that <see cref="CompleteAsync"/> can still complete, or continues such a restore.</summary>
    public async Task StartAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        await TakeBackupMarkAsync(connection, cancellationToken);
        var continued = await connection.ExecuteAsync(
            $"UPDATE incomplete_restores SET at = {Now}, last_position = {LastPosition} WHERE NOT is_final", null, cancellationToken);
        if (continued == 0)
            await InsertAsync(connection, RestoreEntries.Started(), cancellationToken);
    }

    /// <summary>Records a restore that a node has noticed.</summary>
    public async Task RecordDetectedAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        await TakeBackupMarkAsync(connection, cancellationToken);
        // The lock of the administration log is taken last.
        await EndAccessAsync(connection, cancellationToken);
        await InsertAsync(connection, RestoreEntries.Detected(), cancellationToken);
        await connection.ExecuteAsync("UPDATE incomplete_restores SET is_final = true WHERE NOT is_final", null, cancellationToken);
    }

    /// <summary>Withdraws the started restore, because all restrictions were carried over. Final restores remain.</summary>
    public async Task CompleteAsync(DbConnection connection, IReadOnlyDictionary<string, int> carried, CancellationToken cancellationToken)
    {
        await connection.ExecuteAsync(
            "DELETE FROM incomplete_restores WHERE NOT is_final; UPDATE incomplete_restores SET needs_review = false",
            null, cancellationToken);
        await log.AppendAsync(connection, Server, [RestoreEntries.Completed(carried)], approvalId: null, cancellationToken);
    }

    /// <summary>Ends a carry-over that did not complete the restore.</summary>
    /// <param name="isFinal">False if another carry-over can still complete it, until a node starts.</param>
    public static async Task LeaveIncompleteAsync(DbConnection connection, bool isFinal, CancellationToken cancellationToken)
    {
        if (!isFinal)
            return;
        await connection.ExecuteAsync("UPDATE incomplete_restores SET needs_review = false", null, cancellationToken);
        await MakeFinalAsync(connection, cancellationToken);
    }

    /// <summary>Makes a started restore final, if there is one. A node that starts on a backup is such a restore.</summary>
    public async Task FinishAtStartupAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (await TakeBackupMarkAsync(connection, cancellationToken))
            await InsertAsync(connection, RestoreEntries.Detected(), cancellationToken);
        await MakeFinalAsync(connection, cancellationToken);
    }

    public static async Task<bool> NeedsReviewAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await connection.QueryAsync("SELECT 1 FROM incomplete_restores WHERE is_final AND needs_review", null, _ => true, cancellationToken)
            is [_, ..];

    /// <summary>Records that an operator knows about the final restores.</summary>
    /// <returns>False if no restore needed that.</returns>
    public async Task<bool> ReviewAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var reviewed = await connection.ExecuteAsync(
            "UPDATE incomplete_restores SET needs_review = false WHERE is_final AND needs_review", null, cancellationToken);
        if (reviewed > 0)
            await log.AppendAsync(connection, Server, [RestoreEntries.Reviewed()], approvalId: null, cancellationToken);
        return reviewed > 0;
    }

    private static async Task MakeFinalAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (await connection.ExecuteAsync("UPDATE incomplete_restores SET is_final = true WHERE NOT is_final", null, cancellationToken) > 0)
            await EndAccessAsync(connection, cancellationToken);
    }

    private static Task<int> EndAccessAsync(DbConnection connection, CancellationToken cancellationToken) =>
        connection.ExecuteAsync(EndSessionsAndLinks, null, cancellationToken);

    /// <summary>Removes what identifies the database as a backup.</summary>
    /// <returns>True if it was one.</returns>
    private async Task<bool> TakeBackupMarkAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var marks = await connection.ExecuteAsync(
            $"DELETE FROM incomplete_restores WHERE NOT is_final AND entry_hash LIKE '{BackupPrefix}%'", null, cancellationToken);
        var isDump = dialect == SqlDialect.Postgres && await RestoredDump.AcceptAsync(connection, cancellationToken);
        return marks > 0 || isDump;
    }

    /// <remarks>
    /// The conflict clause needs the primary key, which <c>pg_restore</c> creates after it has loaded all tables. So a node cannot write
    /// into a database that is still being loaded.
    /// </remarks>
    private async Task InsertAsync(DbConnection connection, AdminChange entry, CancellationToken cancellationToken)
    {
        await log.AppendAsync(connection, Server, [entry], approvalId: null, cancellationToken);
        await connection.ExecuteAsync(
            $"""
            INSERT INTO incomplete_restores (entry_hash, at, last_position, is_final, needs_review)
            SELECT hash, at, {LastPosition}, false, true FROM admin_log WHERE position = (SELECT max(position) FROM admin_log)
            ON CONFLICT (entry_hash) DO NOTHING
            """,
            null, cancellationToken);
    }
}
