using System.Data.Common;
using Approvals.Application.AdminLog;
using Approvals.Application.Journal;
using Approvals.Domain.Principals;
using Approvals.Storage.AdminLog;
using Approvals.Storage.Migrations;
using Approvals.Storage.Restores;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Backups;

/// <summary>Retires and reactivates databases. Damage is the usual reason for a restore, so a failure to retire is only reported.</summary>
public static class DatabaseRetirement
{
    /// <summary>Removes the mark, and logs the operator's answer.</summary>
    /// <param name="wasSuccessorUsed">If true, the caller must already have recorded an incomplete restore.</param>
    public static async Task ReactivateAsync(IServiceProvider storage, bool wasSuccessorUsed, CancellationToken cancellationToken)
    {
        var database = storage.GetRequiredService<SqlDatabase>();
        await database.ClaimAsync(cancellationToken);
        await database.Unlimited.TransactionAsync(
            async session =>
            {
                await RetirementMark.RemoveAsync(session, cancellationToken);
                // The schema is not upgraded, so that its own release can still start. The oldest schemas have no log.
                if (!await new PreviousDatabase(session).HasTableAsync("the administration log", "admin_log", cancellationToken))
                    return;
                await new AdminLogWriter(database.Dialect).AppendAsync(
                    session, new AdminCall(ServerNames.Server), [RestoreEntries.Reactivated(wasSuccessorUsed)], approvalId: null,
                    cancellationToken);
            },
            cancellationToken);
        if (database is SqliteDatabase file)
            File.Delete(SqliteFiles.MoveMarkerOf(file.FilePath));
    }

    /// <returns>Null for a backup file, which is never changed.</returns>
    internal static async Task<RetirementResult?> RetireAsync(SqlDatabase database, DatabaseLocation successor, CancellationToken token) =>
        database is SqliteDatabase file
            ? await RetireFileAsync(file.FilePath, successor, token)
            : await database.Unlimited.ReadAsync(session => RetireAsync(session, successor, attempt: "", token), token);

    /// <returns>Null for a backup file, which is never changed.</returns>
    internal static async Task<RetirementResult?> RetireFileAsync(
        string path, DatabaseLocation successor, CancellationToken cancellationToken)
    {
        try
        {
            await using (var reader = SqliteFiles.OpenAtRest(path))
            {
                if (await PreviousMarks.IsBackupAsync(new PreviousDatabase(reader), cancellationToken))
                    return null;
            }

            await using var writer = OpenForWriting(path);
            return await RetireAsync(writer, successor, attempt: "", cancellationToken);
        }
        catch (Exception failure) when (failure is DbException || SqliteCauses.IsFileError(failure))
        {
            return new RetirementResult(failure.Message);
        }
    }

    /// <param name="attempt">See <see cref="Retirement.Attempt"/>.</param>
    internal static async Task<RetirementResult> RetireAsync(
        DbConnection connection, DatabaseLocation successor, string attempt, CancellationToken cancellationToken)
    {
        try
        {
            var mark = new Retirement(TimeProvider.System.GetUtcNow(), successor, attempt);
            await RetirementMark.WriteAsync(connection, mark, cancellationToken);
            return new RetirementResult(Failure: null);
        }
        catch (DbException failure)
        {
            return new RetirementResult(failure.Message);
        }
    }

    /// <returns>Null if the file cannot be read.</returns>
    internal static async Task<bool?> IsFileRetiredAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            await using var reader = SqliteFiles.OpenAtRest(path);
            return await RetirementMark.ReadAsync(reader, cancellationToken) is not null;
        }
        catch (DbException)
        {
            return null;
        }
    }

    /// <summary>Removes the mark that an interrupted restore has written. If the mark stays, the restore is incomplete.</summary>
    internal static async Task TryReactivateFileAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            await using var writer = OpenForWriting(path);
            await RetirementMark.RemoveAsync(writer, cancellationToken);
        }
        catch (DbException)
        {
            // The carry-over reports the damage.
        }
    }

    private static SqliteConnection OpenForWriting(string path) =>
        SqliteFiles.Open(SqliteFiles.UriOf(path, "mode=rw"), SqliteOpenMode.ReadWrite);
}
