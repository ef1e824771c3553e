using System.Data.Common;
using Approvals.Application.Maintenance;
using Approvals.Storage.Reading;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Builds the indexes of migration 0056 on PostgreSQL, except those that <see cref="IndexChanges"/> supersedes. The migration for SQLite
/// explains them. None has a column that a vote changes.
/// </summary>
internal sealed class ListIndexes(SqlDatabase database) : IRebuild
{
    public const string Name = "history index";

    private const string Order = "decided_at DESC, id DESC";

    /// <summary>The index that the default pages need comes first.</summary>
    private static readonly ConcurrentIndex[] All =
    [
        On("asked", $"({Order}) WHERE {Unqualified(AutomaticSql.WasAsked)}"),
        On("cause", $"""(cause COLLATE "C", {Order}) WHERE decided_at IS NOT NULL AND cause <> 'votes'"""),
        On("unapproved", $"""(status COLLATE "C", {Order}) WHERE decided_at IS NOT NULL AND status <> 'approved'"""),
        On("priority", $"(priority, {Order}) WHERE decided_at IS NOT NULL AND priority <> 1"),
        On("workflow_decided", $"(workflow_id, {Order}) WHERE decided_at IS NOT NULL AND workflow_id IS NOT NULL"),
        On("short_id", $"(({ShortIds.LastDigits(SqlDialect.Postgres)}))"),
    ];

    /// <summary>For a new database, in which the builds take no time.</summary>
    public static async Task CreateAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        foreach (var index in All)
            await index.CreateAsync(connection, cancellationToken);
    }

    /// <summary>The first index that still has to be built; null if there is none.</summary>
    public static async Task<ConcurrentIndex?> FindMissingAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        foreach (var index in All)
        {
            if (!await index.IsValidAsync(connection, cancellationToken))
                return index;
        }

        return null;
    }

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken)
    {
        var missing = await database.Requests.ReadAsync(connection => FindMissingAsync(connection, cancellationToken), cancellationToken);
        return missing is null ? null : new PendingRebuild(Name, 0, 0);
    }

    public Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken) => database.Unlimited.ReadAsync(
        async connection =>
        {
            while (await FindMissingAsync(connection, cancellationToken) is { } missing)
            {
                if (!await missing.TryBuildAsync(connection, cancellationToken))
                    return RebuildStep.Busy;
            }

            return RebuildStep.Complete;
        },
        cancellationToken);

    private static ConcurrentIndex On(string name, string definition) =>
        new($"approval_requests_{name}", $"approval_requests {definition}");

    private static string Unqualified(string condition) => condition.Replace("r.", "", StringComparison.Ordinal);
}
