using Approvals.Application.Maintenance;
using Approvals.Storage.Sqlite;

namespace Approvals.Storage.Maintenance;

internal sealed class RebuildStatus(SqlDatabase database, IEnumerable<IRebuild> rebuilds) : IRebuildStatus
{
    public async Task<IReadOnlyList<PendingRebuild>> PendingAsync(CancellationToken cancellationToken)
    {
        var pending = new List<PendingRebuild>();
        if (!await IsMigratedAsync(cancellationToken))
            return pending;
        foreach (var rebuild in rebuilds)
        {
            if (await rebuild.PendingAsync(cancellationToken) is { } unfinished)
                pending.Add(unfinished);
        }

        return pending;
    }

    public Task<UnverifiedRequests?> UnverifiedAsync(CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        "SELECT count(*) OVER (), approval_id, fault FROM outdated_requests WHERE fault IS NOT NULL ORDER BY approval_id LIMIT 1",
        null, row => new UnverifiedRequests(row.GetInt64(0), row.GetGuid(1), row.GetString(2)), cancellationToken);

    private async Task<bool> IsMigratedAsync(CancellationToken cancellationToken)
    {
        if (database is SqliteDatabase { Exists: false })
            return false;
        var sql = database.Dialect.Either(
            "SELECT 1 WHERE to_regclass('search_rebuild') IS NOT NULL", "SELECT 1 FROM sqlite_master WHERE name = 'search_rebuild'");
        return (await database.Requests.QueryAsync(sql, null, row => row.GetInt32(0), cancellationToken)).Count > 0;
    }
}
