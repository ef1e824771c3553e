using Approvals.Application.Journal;
using Approvals.Storage.Postgres;

namespace Approvals.Storage.Migrations;

internal sealed class PostgresSchema(PostgresDatabase database, DatabaseOptions options) : ISchema, IRestoredSchema
{
    // Any number will do, as long as every version of this program takes the same.
    private const long Lock = 0x4170_7072_6f76_616c;

    public Task<SchemaDifference> PrepareAsync(CancellationToken cancellationToken, Action<long, string>? progress = null) =>
        UpgradeAsync(acceptsRetired: false, progress, cancellationToken);

    public Task PrepareForRestoreAsync(Action<long, string> progress, CancellationToken cancellationToken) =>
        UpgradeAsync(acceptsRetired: true, progress, cancellationToken);

    public async Task<SchemaDifference> CompareAsync(CancellationToken cancellationToken)
    {
        await ServerSettings.CheckAsync(database, options.DurableStorage, cancellationToken);
        return await database.Unlimited.ReadAsync(
            async connection =>
            {
                var difference = await Migration.CompareAsync(connection, database.Dialect, cancellationToken);
                return await ColumnFill.AddIfUnfinishedAsync(connection, difference, cancellationToken);
            },
            cancellationToken);
    }

    public Task<IReadOnlyList<string>> RevertAsync(int version, bool allowDataLoss, CancellationToken cancellationToken) =>
        Migration.RevertAsync(this, database, version, allowDataLoss, cancellationToken);

    public Task<IReadOnlyList<string>> OutdatedIndexesAsync(CancellationToken cancellationToken) =>
        TextOrder.OutdatedIndexesAsync(database, cancellationToken);

    private async Task<SchemaDifference> UpgradeAsync(
        bool acceptsRetired, Action<long, string>? progress, CancellationToken cancellationToken)
    {
        var applied = await MigrateAsync(acceptsRetired, progress, cancellationToken);
        // The migration lock is free again, so that older nodes can restart meanwhile.
        return await new ColumnFill(database).FinishAsync(applied, progress, cancellationToken);
    }

    private async Task<SchemaDifference> MigrateAsync(
        bool acceptsRetired, Action<long, string>? progress, CancellationToken cancellationToken)
    {
        await ServerSettings.CheckAsync(database, options.DurableStorage, cancellationToken);
        await PostgresSessionCheck.RefuseSharedSessionsAsync(database, cancellationToken);
        // Not pooled, because the lock goes with the connection.
        await using var connection = await database.Migrations.OpenConnectionAsync(cancellationToken);
        await connection.ExecuteAsync("SELECT pg_advisory_lock(@Lock)", new { Lock }, cancellationToken);
        // Whoever waits for the lock of a table holds up all who come after, votes too. So a migration gives up soon, and the start tries again.
        await connection.ExecuteAsync("SET lock_timeout = '2s'", null, cancellationToken);
        var found = await Migration.CompareAsync(connection, database.Dialect, cancellationToken);
        if (acceptsRetired)
            await RetirementMark.AllowWritesAsync(connection, cancellationToken);
        else
            RetirementMark.Refuse(found);
        if (!found.Missing.Contains(FirstFormat.Name))
        {
            // Older nodes take the same lock when they start, so none of them can check the schema between this check and the migrations.
            await UnsupportedNodes.RefuseAsync(database, found, cancellationToken);
            return await Migration.UpgradeAsync(connection, database, progress, cancellationToken);
        }

        // Each migration is a transaction, but the first format is left in one, because no program works with what is in between.
        await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
        await FirstFormat.ClaimAsync(connection, cancellationToken);
        var difference = await Migration.UpgradeAsync(connection, database, progress, cancellationToken);
        await transaction.CommitAsync(cancellationToken);
        return difference;
    }
}
