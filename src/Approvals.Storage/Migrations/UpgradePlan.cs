using System.Data.Common;
using Approvals.Application.Journal;
using Approvals.Application.Maintenance;
using Approvals.Domain.Search;
using Approvals.Storage.Maintenance;
using Approvals.Storage.Postgres;

namespace Approvals.Storage.Migrations;

internal sealed class UpgradePlan(SqlDatabase database, ISchema schema, IRebuildStatus rebuilds) : IUpgradePlan
{
    private static readonly UpgradeStep State = new(StateRebuild.Name, IsRebuild: true, ["approval_audit_log"]);
    private static readonly UpgradeStep Search = new(SearchRebuild.Name, IsRebuild: true, ["approval_requests"]);
    private static readonly UpgradeStep Revocations = new(RevocationIndex.Name, IsRebuild: true, ["approval_audit_log"]);
    private static readonly UpgradeStep History = new(ListIndexes.Name, IsRebuild: true, ["approval_requests"]);
    private static readonly UpgradeStep Layout = new(SupersededObjects.Name, IsRebuild: true, []);
    private static readonly UpgradeStep Columns = new(ColumnFill.Name, IsRebuild: false, ["approval_requests"]) { IsResumable = true };

    private bool IsPostgres => database.Dialect == SqlDialect.Postgres;

    public async Task<IReadOnlyList<UpgradeStep>> ReadAsync(CancellationToken cancellationToken)
    {
        var difference = await schema.CompareAsync(cancellationToken);
        RetirementMark.Refuse(difference);
        await UnsupportedNodes.RefuseAsync(database, difference, cancellationToken);
        await RefuseIfNotOwnerAsync(difference, cancellationToken);
        var missing = difference.Missing;
        var known = Migration.Of(database.Dialect, "Migrations");
        List<UpgradeStep> steps =
        [
            .. known.Where(migration => missing.Contains(migration.ToString()))
                .Select(migration => new UpgradeStep(migration.ToString(), IsRebuild: false, MigrationCost.TablesOf(migration))),
        ];
        if (missing.Contains(FirstFormat.Name))
        {
            steps.Insert(0, new UpgradeStep(FirstFormat.Name, IsRebuild: false, ["approval_audit_log"]));
            return IsPostgres ? [.. steps, Columns, Revocations, History, Layout, State] : [.. steps, Columns, State];
        }

        // A new database has no data.
        if (steps.Count == known.Count)
            return [.. steps.Select(step => step with { GrowsWith = [] })];
        if (difference.Lacks(ColumnFill.Version) || missing.Any(name => name.StartsWith(ColumnFill.Name, StringComparison.Ordinal)))
            steps.Add(Columns);
        var rebuilding = (await rebuilds.PendingAsync(cancellationToken)).Select(rebuild => rebuild.Name).ToList();
        return await database.Unlimited.ReadAsync<IReadOnlyList<UpgradeStep>>(
            async connection =>
            {
                List<UpgradeStep> all = [.. steps];
                if (await ReplicaIdentity.IsMissingAsync(connection, database.Dialect, cancellationToken))
                    all.Insert(0, new UpgradeStep(ReplicaIdentity.Name, IsRebuild: false, []));
                if (IsPostgres && !await RevocationIndex.Index.IsValidAsync(connection, cancellationToken))
                    all.Add(Revocations);
                if (IsPostgres && await ListIndexes.FindMissingAsync(connection, cancellationToken) is not null)
                    all.Add(History);
                if (rebuilding.Contains(Layout.Name) || (IsPostgres && difference.Lacks(ColumnFill.Version)))
                    all.Add(Layout);
                if (rebuilding.Contains(State.Name) || difference.Lacks(StateRebuild.Version))
                    all.Add(State);
                if (rebuilding.Contains(Search.Name) || await HasOldWordsAsync(connection, cancellationToken))
                    all.Add(Search);
                return all;
            },
            cancellationToken);
    }

    /// <summary>Only the owner can change a table. An operator must learn that before the running server is stopped.</summary>
    private async Task RefuseIfNotOwnerAsync(SchemaDifference difference, CancellationToken cancellationToken)
    {
        if (!IsPostgres || difference.Missing.Count == 0)
            return;
        var owner = await database.Unlimited.QuerySingleOrDefaultAsync(
            """
            SELECT pg_get_userbyid(relowner) FROM pg_class
            WHERE oid = to_regclass('approval_requests') AND NOT pg_has_role(relowner, 'USAGE')
            """,
            null, row => row.GetString(0), cancellationToken);
        if (owner is not null)
            throw new SchemaException($"The upgrade cannot change the tables, because {owner} owns them. {PostgresErrors.OwnerAdvice}.");
    }

    private static async Task<bool> HasOldWordsAsync(DbConnection connection, CancellationToken cancellationToken) =>
        (await connection.QueryAsync(
            "SELECT 1 FROM approval_search_version WHERE version < @Version AND EXISTS (SELECT 1 FROM approval_requests)",
            new { SearchWords.Version }, row => row.GetInt32(0), cancellationToken)).Count > 0;
}
