using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Microsoft.Data.Sqlite;

namespace Approvals.Storage.Sqlite;

internal sealed class SqliteIntegrity(SqliteDatabase database) : IDatabaseIntegrity
{
    /// <remarks>Uses a dedicated thread and connection, because the check blocks for as long as it reads the file.</remarks>
    public Task<IReadOnlyList<string>> FindDamageAsync(CancellationToken cancellationToken) => Task.Factory.StartNew(
        () => FindDamage(cancellationToken), cancellationToken, TaskCreationOptions.LongRunning, TaskScheduler.Default);

    public Task<string?> FindWriteObstacleAsync(CancellationToken cancellationToken) => Task.FromResult(
        database.Damage ?? database.UnfinishedRestore ?? SqliteCauses.FindWriteObstacle(database.FilePath) ?? database.LastRefusal);

    private IReadOnlyList<string> FindDamage(CancellationToken cancellationToken)
    {
        if (!database.Exists)
            return [];
        try
        {
            using var connection = SqliteFiles.OpenLive(database.FilePath);
            return SqliteDamage.Find(connection, onProgress: null, cancellationToken);
        }
        catch (SqliteException fault)
        {
            throw new JournalUnavailableException(SqliteCauses.Describe(database.FilePath, fault), fault);
        }
    }
}
