using Approvals.Application.Cluster;
using Approvals.Application.Maintenance;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Drops the indexes that <see cref="IndexChanges"/> supersedes on PostgreSQL, once no node of version 0.6.0 is up. That version can still
/// start afterward. It returns the same results without them.
/// </summary>
internal sealed class SupersededIndexes(SqlDatabase database, IOlderVersions olderVersions) : IRebuild
{
    public const string Name = "index layout";

    /// <summary>Only the owner can drop an index. If the server is not the owner, <c>db migrate</c> must run as the owner.</summary>
    private const string DroppableSql = """
        SELECT name FROM unnest(@names) AS name JOIN pg_class c ON c.oid = to_regclass(name) WHERE pg_has_role(c.relowner, 'USAGE')
        """;

    private static readonly IReadOnlyList<ConcurrentIndex> All = IndexChanges.SupersededIn(SqlDialect.Postgres);

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken) =>
        await FindAsync(cancellationToken) is [] ? null : new PendingRebuild(Name, 0, 0);

    public async Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken)
    {
        var remaining = await FindAsync(cancellationToken);
        if (remaining.Count == 0)
            return RebuildStep.Complete;
        if (await olderVersions.IsOneRunningAsync(NewFeature.RequestColumns, cancellationToken))
            return RebuildStep.WaitsForOlderNodes;
        return await database.Unlimited.ReadAsync(
            async connection =>
            {
                foreach (var index in remaining)
                {
                    if (!await index.TryDropAsync(connection, cancellationToken))
                        return RebuildStep.Busy;
                }

                return RebuildStep.Complete;
            },
            cancellationToken);
    }

    private async Task<List<ConcurrentIndex>> FindAsync(CancellationToken cancellationToken)
    {
        var names = All.Select(index => index.Name).ToArray();
        var found = await database.Requests.QueryAsync(DroppableSql, new { names }, row => row.GetString(0), cancellationToken);
        return [.. All.IntersectBy(found, index => index.Name, StringComparer.Ordinal)];
    }
}
