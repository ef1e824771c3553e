using System.Data.Common;
using Approvals.Application.Maintenance;
using Npgsql;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Drops the indexes that <see cref="IndexChanges"/> supersedes on PostgreSQL, and the triggers that filled the columns of the requests.
/// The previous release needs none of them, so its nodes can keep running.
/// </summary>
internal sealed class SupersededObjects(SqlDatabase database) : IRebuild
{
    public const string Name = "index layout";

    /// <summary>Only the owner can drop them. If the server is not the owner, <c>db migrate</c> must run as the owner.</summary>
    private const string IndexesSql = """
        SELECT name FROM unnest(@names) AS name JOIN pg_class c ON c.oid = to_regclass(name) WHERE pg_has_role(c.relowner, 'USAGE')
        """;

    private const string HasTriggersSql = """
        SELECT EXISTS (SELECT FROM pg_proc WHERE oid = to_regprocedure('fill_request_columns()') AND pg_has_role(proowner, 'USAGE'))
        """;

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken)
    {
        var isPending = await HasTriggersAsync(cancellationToken) || await FindIndexesAsync(cancellationToken) is not [];
        return isPending ? new PendingRebuild(Name, 0, 0) : null;
    }

    public async Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken)
    {
        var indexes = await FindIndexesAsync(cancellationToken);
        var hasTriggers = await HasTriggersAsync(cancellationToken);
        return await database.Unlimited.ReadAsync(
            async connection =>
            {
                foreach (var index in indexes)
                {
                    if (!await ConcurrentIndex.TryDropAsync(connection, index, cancellationToken))
                        return RebuildStep.Busy;
                }

                if (hasTriggers && !await TryDropTriggersAsync(connection, cancellationToken))
                    return RebuildStep.Busy;
                return RebuildStep.Complete;
            },
            cancellationToken);
    }

    /// <summary>
    /// Every query on the requests waits behind the lock, so the attempt gives up soon. It locks no other table, so it cannot
    /// deadlock with a commit.
    /// </summary>
    private async Task<bool> TryDropTriggersAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (await connection.QueryAsync("SELECT 1 FROM column_fill", null, _ => true, cancellationToken) is not [])
            return false;
        try
        {
            await using var transaction = await connection.BeginTransactionAsync(cancellationToken);
            await connection.ExecuteAsync(
                "SET LOCAL lock_timeout = '100ms'; LOCK TABLE approval_requests IN ACCESS EXCLUSIVE MODE", null, cancellationToken);
            await IndexUpgrade.DropFillTriggersAsync(connection, database.Dialect, cancellationToken);
            await transaction.CommitAsync(cancellationToken);
            return true;
        }
        catch (PostgresException failure) when (failure.SqlState == PostgresErrorCodes.LockNotAvailable)
        {
            return false;
        }
    }

    private Task<bool> HasTriggersAsync(CancellationToken cancellationToken) =>
        database.Requests.QuerySingleOrDefaultAsync(HasTriggersSql, null, row => row.GetBoolean(0), cancellationToken);

    private Task<IReadOnlyList<string>> FindIndexesAsync(CancellationToken cancellationToken) => database.Requests.QueryAsync(
        IndexesSql, new { names = IndexChanges.Superseded.ToArray() }, row => row.GetString(0), cancellationToken);
}
