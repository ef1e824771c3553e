using Approvals.Application.Journal;
using Approvals.Domain.Audit;
using Approvals.Storage.Restores;

namespace Approvals.Storage.Backups;

/// <summary>Reads what the previous database says about itself: that it is a backup, is retired, or has lost changes.</summary>
internal static class PreviousMarks
{
    private const string Subject = "its earlier restores";
    private const string IsBackup = "is itself a backup";
    private const string HasLostChanges = "comes from an incomplete restore or a restore drill";

    /// <returns>The predicate of a sentence about the database; null if it has no mark.</returns>
    public static async Task<string?> FindAsync(PreviousDatabase previous, SqlDatabase restored, CancellationToken token)
    {
        if (await previous.FindRetirementAsync(Subject, token) is { } retirement && !await IsSuccessorAsync(restored, retirement, token))
            return "was retired by an earlier copy or restore";
        if (await IsUnmarkedBackupAsync(previous, token))
            return IsBackup;
        if (!await previous.HasTableAsync(Subject, "incomplete_restores", token))
            return await HasLoggedIncompleteRestoreAsync(previous, restored, token) ? HasLostChanges : null;

        const string Sql = "SELECT entry_hash FROM incomplete_restores";
        var theirs = await previous.TryQueryAsync(Subject, Sql, null, row => row.GetString(0), token) ?? [];
        var own = await restored.Requests.QueryAsync(Sql + " WHERE is_final", null, row => row.GetString(0), token);
        var later = theirs.Except(own, StringComparer.Ordinal).ToList();
        if (later.Exists(RestoreRows.IsBackupMark))
            return IsBackup;
        return later.Count > 0 ? HasLostChanges : null;
    }

    public static async Task<bool> IsBackupAsync(PreviousDatabase previous, CancellationToken token)
    {
        if (await IsUnmarkedBackupAsync(previous, token))
            return true;
        if (!await previous.HasTableAsync(Subject, "incomplete_restores", token))
            return false;
        const string Sql = "SELECT entry_hash FROM incomplete_restores WHERE NOT is_final";
        var started = await previous.TryQueryAsync(Subject, Sql, null, row => row.GetString(0), token) ?? [];
        return started.Any(RestoreRows.IsBackupMark);
    }

    /// <summary>On SQLite, every attempt starts from a new copy of the backup.</summary>
    private static async Task<bool> IsSuccessorAsync(SqlDatabase restored, Retirement retirement, CancellationToken token) =>
        restored.Dialect == SqlDialect.Postgres
        && (await PreviousPostgres.ReadAttemptsAsync(restored, token)).Contains(retirement.Attempt, StringComparer.Ordinal);

    /// <summary>Before 0.6.0, backups had no mark. Only a backup or a newly restored file is not in write-ahead log mode.</summary>
    private static async Task<bool> IsUnmarkedBackupAsync(PreviousDatabase previous, CancellationToken token)
    {
        if (previous.FilePath is not { } path || BackupFile.UsesWriteAheadLog(path))
            return false;
        const string Sql = "SELECT type FROM admin_log ORDER BY position DESC LIMIT 1";
        if (!await previous.HasTableAsync(Subject, "admin_log", token))
            return true;
        return await previous.TryQueryAsync(Subject, Sql, null, row => row.GetString(0), token) is not [AdminChain.RestoreType];
    }

    /// <summary>Version 0.4.0 records restores only in the administration log.</summary>
    private static async Task<bool> HasLoggedIncompleteRestoreAsync(
        PreviousDatabase previous, SqlDatabase restored, CancellationToken token)
    {
        const string Sql = RestoreEntries.Sql;
        if (!await previous.HasTableAsync(Subject, "admin_log", token))
            return false;
        var theirs = await previous.TryQueryAsync(Subject, Sql, null, row => row.GetString(0), token) ?? [];
        var own = await restored.Unlimited.QueryAsync(Sql, null, row => row.GetString(0), token);
        return RestoreEntries.HasIncomplete(theirs.Except(own, StringComparer.Ordinal));
    }
}
