using Approvals.Storage.Sqlite;
using Dapper;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Backups;

/// <summary>The step that a backup and a restore share: copy a database, and then check the copy.</summary>
internal static class VerifiedCopy
{
    /// <summary>Every release has had these tables.</summary>
    private const string HasOwnTables =
        "SELECT count(*) = 2 FROM sqlite_master WHERE type = 'table' AND name IN ('schema_migrations', 'approval_requests')";

    /// <returns>An intact Approvals database under a temporary name, in the folder of <paramref name="target"/>.</returns>
    /// <exception cref="SchemaException">The copy failed, and its file has been deleted.</exception>
    public static PartialCopy Create(
        SqliteConnection source, string target, bool isBackup, BackupObserver observer, CancellationToken cancellationToken)
    {
        PartialCopy? copy = null;
        try
        {
            PartialCopy.RemoveLeftovers(Path.GetDirectoryName(target)!, observer);
            if (!source.ExecuteScalar<bool>(HasOwnTables))
                throw new SchemaException($"{source.DataSource} is not an Approvals database.");
            copy = new PartialCopy(target);
            copy.Fill(source, observer, cancellationToken);
            Verify(copy, source, observer, cancellationToken);
            if (copy.RemoveRetirement())
                observer.Warning($"{source.DataSource} is retired, because it was copied or replaced. It lacks any later changes.");
            if (isBackup)
                copy.MarkAsBackup();
            return copy;
        }
        catch (Exception fault)
        {
            // The cause is determined first, because deleting the copy frees the disk that it has filled.
            using (copy)
            {
                if (SqliteCauses.IsDamage(fault))
                    throw new SchemaException($"{source.DataSource} is damaged. {fault.Message}", fault);
                if (SqliteCauses.IsFileError(fault))
                    throw new SchemaException(SqliteCauses.FindWriteObstacle(target) ?? fault.Message, fault);
                throw;
            }
        }
    }

    private static void Verify(PartialCopy copy, SqliteConnection source, BackupObserver observer, CancellationToken cancellationToken)
    {
        using var connection = SqliteFiles.OpenAtRest(copy.FilePath);
        var damage = SqliteDamage.Find(connection, observer.StartStep("verifying the copy"), cancellationToken);
        if (damage.Count == 0)
            return;
        var original = SqliteDamage.Find(source, observer.StartStep("looking for damage in the original"), cancellationToken);
        throw new SchemaException(original.Count > 0
            ? $"{source.DataSource} is damaged. {string.Join(' ', original)}"
            : $"The original is intact, but the copy is damaged. Check the target disk. {string.Join(' ', damage)}");
    }
}
