using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Storage.Sqlite;

namespace Approvals.Storage.Migrations;

internal sealed class SqliteSchema(SqliteDatabase database) : ISchema, IRestoredSchema
{
    public async Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null)
    {
        await database.ClaimAsync(cancellationToken);
        var applied = await database.Requests.TransactionAsync(
            async connection =>
            {
                RetirementMark.Refuse(await CompareAsync(connection, cancellationToken));
                return await Migration.UpgradeAsync(connection, database, progress, cancellationToken);
            },
            cancellationToken);
        database.FirstUse.Complete();
        return await new ColumnFill(database).FinishAsync(applied, progress, cancellationToken);
    }

    public async Task PrepareForRestoreAsync(Action<long, string> progress, CancellationToken cancellationToken)
    {
        await database.ClaimAsync(cancellationToken);
        var applied = await database.Requests.TransactionAsync(
            connection => Migration.UpgradeAsync(connection, database, progress, cancellationToken), cancellationToken);
        await new ColumnFill(database).FinishAsync(applied, progress, cancellationToken);
    }

    public async Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken)
    {
        if (SqliteFiles.IsMissingOrEmpty(database.FilePath))
        {
            if (database.UnfinishedRestore is { } unfinished)
                throw new SchemaException(unfinished);
            database.FirstUse.RequireUnused();
            var migrations = Migration.Of(database.Dialect, "Migrations");
            return new SchemaDifference([.. migrations.Select(migration => migration.ToString())], []) { IsDatabaseNew = true };
        }

        return await database.Requests.ReadAsync(
            async connection =>
            {
                var difference = await CompareAsync(connection, cancellationToken);
                return await ColumnFill.AddIfUnfinishedAsync(connection, difference, cancellationToken);
            },
            cancellationToken);
    }

    public Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken) =>
        Migration.RevertAsync(this, database, version, allowDataLoss, cancellationToken);

    /// <summary>SQLite compares texts by their bytes.</summary>
    public Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken) => Task.FromResult<IReadOnlyList<string>>([]);

    private async Task<SchemaDifference> CompareAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        var difference = await Migration.CompareAsync(connection, database.Dialect, cancellationToken);
        if (difference.IsDatabaseNew)
            database.FirstUse.RequireUnused();
        return difference;
    }
}
