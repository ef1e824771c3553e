using System.Data.Common;
using Approvals.Application.Maintenance;
using Approvals.Domain.Search;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Rewrites the search words in the order of approval IDs. Each batch commits with its position, by compare-and-set, so only one node
/// writes it.
/// </summary>
internal sealed class SearchRebuild(SqlDatabase database) : IRebuild
{
    public const string Name = "search index";

    /// <summary>This pool has time limits, and plans that use indexes whatever the statistics say.</summary>
    private ISqlPool Pool => database.Deliveries;

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken)
    {
        var (stored, pass) = await ReadAsync(cancellationToken);
        if (pass is not null)
            return new PendingRebuild(Name, pass.Done, Math.Max(pass.Done, pass.Total));
        return stored < SearchWords.Version ? new PendingRebuild(Name, 0, 0) : null;
    }

    public async Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken)
    {
        var (stored, pass) = await ReadAsync(cancellationToken);
        if (stored > SearchWords.Version || (stored == SearchWords.Version && pass is null))
            return RebuildStep.Complete;
        // The stored version changes if an older server has rebuilt the index by its own rules since the pass began.
        if (pass is null || pass.FromVersion != stored || pass.SawOlderNode)
            return await BeginAsync(stored, pass, cancellationToken);

        var batch = await Pool.ReadAsync(
            connection => SearchBatch.ReadAsync(connection, database.Dialect, pass.AfterId, cancellationToken), cancellationToken);
        return await Pool.TransactionAsync(connection => CommitAsync(connection, pass, batch, cancellationToken), cancellationToken);
    }

    private static async Task<RebuildStep> CommitAsync(
        DbConnection connection, Pass pass, SearchBatch batch, CancellationToken cancellationToken)
    {
        var moved = await connection.ExecuteAsync(
            """
            UPDATE search_rebuild SET after_id = @next, done = done + @Count
            WHERE version = @Version AND after_id = @AfterId
              AND from_version = (SELECT version FROM approval_search_version) AND from_version = @FromVersion
            """,
            new
            {
                next = batch.Count == 0 ? pass.AfterId : batch.LastId,
                batch.Count,
                SearchWords.Version,
                pass.AfterId,
                pass.FromVersion,
            },
            cancellationToken);
        if (moved == 0)
            return RebuildStep.Busy;
        if (batch.Count > 0)
        {
            await batch.WriteAsync(connection, cancellationToken);
            return RebuildStep.Advanced;
        }

        await SearchIndexState.MarkCompleteAsync(connection, cancellationToken);
        return RebuildStep.Complete;
    }

    /// <param name="replaced">The pass that must start again; null for the first pass.</param>
    private async Task<RebuildStep> BeginAsync(int stored, Pass? replaced, CancellationToken cancellationToken)
    {
        var total = await database.Unlimited.QuerySingleOrDefaultAsync(
            "SELECT count(*) FROM approval_requests", null, row => row.GetInt64(0), cancellationToken);
        await Pool.ExecuteAsync(
            """
            DELETE FROM search_rebuild WHERE version = @Version AND after_id = @afterId AND from_version = @fromVersion;
            INSERT INTO search_rebuild (version, from_version, after_id, done, total, saw_older_node)
            SELECT @Version, version, @start, 0, @total, false FROM approval_search_version WHERE version = @stored
            ON CONFLICT (version) DO NOTHING
            """,
            new
            {
                SearchWords.Version,
                afterId = replaced?.AfterId ?? Guid.Empty,
                fromVersion = replaced?.FromVersion ?? -1,
                start = Guid.Empty,
                total,
                stored,
            },
            cancellationToken);
        return RebuildStep.Advanced;
    }

    private Task<(int Stored, Pass? Pass)> ReadAsync(CancellationToken cancellationToken) => Pool.QuerySingleOrDefaultAsync(
        """
        SELECT v.version, p.from_version, p.after_id, p.done, p.total, p.saw_older_node
        FROM approval_search_version v LEFT JOIN search_rebuild p ON p.version = @Version
        """,
        new { SearchWords.Version },
        row => (row.GetInt32(0), row.IsDBNull(1) ? null : PassIn(row)),
        cancellationToken);

    private static Pass PassIn(DbDataReader row) =>
        new(row.GetInt32(1), row.GetGuid(2), row.GetInt64(3), row.GetInt64(4), row.GetBoolean(5));

    /// <param name="SawOlderNode">Version 0.6.0 sets this if an older node could write old words behind the position.</param>
    private sealed record Pass(int FromVersion, Guid AfterId, long Done, long Total, bool SawOlderNode);
}
