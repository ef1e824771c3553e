using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Migrations;
using Approvals.Storage.Sqlite;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Backups;

/// <summary>Retires and reactivates databases. Damage is the usual reason for a restore, so a failure to retire is only reported.</summary>
public static class DatabaseRetirement
{
    /// <summary>Removes the mark without recording a restore, which is safe only if no server has used the successor.</summary>
    public static Task ReactivateAsync(IServiceProvider storage, CancellationToken cancellationToken) =>
        ReactivateAsync(storage.GetRequiredService<SqlDatabase>(), cancellationToken);

    internal static async Task ReactivateAsync(SqlDatabase database, CancellationToken cancellationToken)
    {
        await database.ClaimAsync(cancellationToken);
        await database.Unlimited.TransactionAsync(session => RetirementMark.RemoveAsync(session, cancellationToken), cancellationToken);
        if (database is SqliteDatabase file)
            File.Delete(SqliteFiles.MoveMarkerOf(file.FilePath));
    }

    /// <returns>Null for a backup file, which is never changed.</returns>
    internal static async Task<RetirementResult?> RetireAsync(SqlDatabase database, CancellationToken cancellationToken) =>
        database is SqliteDatabase file
            ? await RetireFileAsync(file.FilePath, cancellationToken)
            : await database.Unlimited.ReadAsync(session => RetireAsync(session, successor: "", cancellationToken), cancellationToken);

    /// <returns>Null for a backup file, which is never changed.</returns>
    internal static async Task<RetirementResult?> RetireFileAsync(string path, CancellationToken cancellationToken)
    {
        try
        {
            await using (var reader = SqliteFiles.OpenAtRest(path))
            {
                if (await PreviousMarks.IsBackupAsync(new PreviousDatabase(reader), cancellationToken))
                    return null;
            }

            await using var writer = OpenForWriting(path);
            return await RetireAsync(writer, successor: "", cancellationToken);
        }
        catch (Exception failure) when (failure is DbException || SqliteCauses.IsFileError(failure))
        {
            return new RetirementResult(failure.Message);
        }
    }

    /// <param name="successor">See <see cref="Retirement.Successor"/>.</param>
    internal static async Task<RetirementResult> RetireAsync(DbConnection connection, string successor, CancellationToken cancellationToken)
    {
        try
        {
            await RetirementMark.WriteAsync(connection, new Retirement(TimeProvider.System.GetUtcNow(), successor), cancellationToken);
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
