using System.Data.Common;
using Approvals.Application.Cluster;
using Approvals.Application.Maintenance;
using Approvals.Storage.Starting;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Builds the indexes of migration 0057 on PostgreSQL, and writes the <see cref="GroupPlace"/> of the rows that an older version has
/// created or erased. An index lists those rows, so no progress is stored. The work continues for as long as an older node is running.
/// </summary>
internal sealed class GroupPlaceRebuild(SqlDatabase database, IOlderVersions olderVersions) : IRebuild
{
    public const string Name = "concurrency index";
    public const string Migration = "0057_group_places";

    private const string OutdatedIndex = "approval_requests_outdated_place";
    private const int BatchSize = 200;

    private static readonly ConcurrentIndex[] Indexes =
    [
        new(OutdatedIndex, $"approval_requests (id) WHERE {GroupPlace.IsOutdated(SqlDialect.Postgres)}"),
        new(
            "approval_requests_group",
            """approval_requests (group_key, status COLLATE "C", order_at, created_at, id) WHERE group_key IS NOT NULL"""),
    ];

    /// <summary>This pool has time limits, and plans that use indexes whatever the statistics say.</summary>
    private ISqlPool Pool => database.Deliveries;

    /// <summary>For a new PostgreSQL database, in which the builds take no time.</summary>
    public static async Task CreateIndexesAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        foreach (var index in Indexes)
            await index.CreateAsync(connection, cancellationToken);
    }

    public static string OutdatedSql(SqlDialect dialect, string columns, int limit) =>
        $"SELECT {columns} FROM approval_requests WHERE {GroupPlace.IsOutdated(dialect)} LIMIT {limit}";

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken)
    {
        var isNeeded = !await HasIndexesAsync(cancellationToken)
            || await IsOlderNodeUpAsync(cancellationToken)
            || await Pool.QuerySingleOrDefaultAsync(OutdatedSql(database.Dialect, "1", 1), null, _ => true, cancellationToken);
        return isNeeded ? new PendingRebuild(Name, 0, 0) : null;
    }

    public async Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken)
    {
        if (!await HasIndexesAsync(cancellationToken))
            return await database.Unlimited.ReadAsync(connection => BuildIndexesAsync(connection, cancellationToken), cancellationToken);

        // Asked before the rows are read, because a node can write a last row and then stop.
        var isOlderNodeUp = await IsOlderNodeUpAsync(cancellationToken);
        var rows = await Pool.QueryAsync(
            OutdatedSql(database.Dialect, "id, version, request, state", BatchSize), null, PlaceIn, cancellationToken);
        if (rows.Count == 0)
            return isOlderNodeUp ? RebuildStep.WaitsForOlderNodes : RebuildStep.Complete;
        return await WriteAsync(rows, cancellationToken) > 0 ? RebuildStep.Advanced : RebuildStep.Busy;
    }

    private static async Task<RebuildStep> BuildIndexesAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        foreach (var index in Indexes)
        {
            if (!await index.TryBuildAsync(connection, cancellationToken))
                return RebuildStep.Busy;
        }

        return RebuildStep.Advanced;
    }

    /// <summary>A request that this version cannot read is placed in no group, so that it does not stop the rebuild.</summary>
    private static PlacedRow PlaceIn(DbDataReader row)
    {
        var approval = StateRow.TryRestore(row.GetGuid(0), row.GetString(2), row.GetString(3));
        var place = approval is null ? null : GroupPlace.Of(approval);
        return new PlacedRow(row.GetGuid(0), row.GetInt32(1), place?.Key, place?.OrderAt);
    }

    /// <summary>Leaves rows that are locked or have changed to a later batch, so that it cannot deadlock or undo an erasure.</summary>
    private Task<int> WriteAsync(IReadOnlyList<PlacedRow> rows, CancellationToken cancellationToken)
    {
        var dialect = database.Dialect;
        var unlocked = $"SELECT id FROM approval_requests WHERE id {dialect.In("@ids")} {dialect.Lock("FOR NO KEY UPDATE SKIP LOCKED")}";
        return Pool.ExecuteAsync(
            $"""
            UPDATE approval_requests AS r
            SET group_key = placed.digest,
              order_at = CASE WHEN {GroupPlace.HasConcurrency(dialect)} THEN coalesce(placed.at, r.created_at) END
            FROM {dialect.Rows("@placed", "placed", "id uuid, version integer, digest text, at timestamptz")}
            WHERE r.id = placed.id AND r.version = placed.version AND r.id {dialect.InQuery(unlocked)}
            """,
            new { placed = RowsParameter.Of(rows), ids = rows.Select(row => row.Id).ToArray() }, cancellationToken);
    }

    private Task<bool> HasIndexesAsync(CancellationToken cancellationToken)
    {
        if (database.Dialect == SqlDialect.Sqlite)
        {
            return database.Requests.QuerySingleOrDefaultAsync(
                $"SELECT 1 FROM sqlite_master WHERE name = '{OutdatedIndex}'", null, _ => true, cancellationToken);
        }

        return database.Requests.ReadAsync(
            async connection =>
            {
                foreach (var index in Indexes)
                {
                    if (!await index.IsValidAsync(connection, cancellationToken))
                        return false;
                }

                return true;
            },
            cancellationToken);
    }

    private Task<bool> IsOlderNodeUpAsync(CancellationToken cancellationToken) =>
        olderVersions.IsOneRunningAsync(NewFeature.GroupPlaces, cancellationToken);

    private sealed record PlacedRow(Guid Id, int Version, string? Digest, DateTimeOffset? At);
}
