using System.Data.Common;
using Approvals.Application.Maintenance;

namespace Approvals.Storage.Maintenance;

/// <summary>
/// Builds the index of migration 0036 on PostgreSQL without blocking writes. Queries return the same rows without it, only more slowly.
/// </summary>
internal sealed class RevocationIndex(SqlDatabase database) : IRebuild
{
    public const string Name = "revocation index";

    private const string Index = "approval_audit_log_revoked";
    private const string Definition = $"{Index} ON approval_audit_log (approval_id) WHERE type = 'revoked'";

    /// <summary>Not the migration lock: the build waits for older snapshots, such as that of a node that waits for that lock.</summary>
    private const long Lock = 0x4170_7072_496e_6478;

    /// <summary>For a new database, in which the build takes no time.</summary>
    public static Task CreateAsync(DbConnection connection, CancellationToken cancellationToken) =>
        connection.ExecuteAsync($"CREATE INDEX IF NOT EXISTS {Definition}", null, cancellationToken);

    public static async Task<bool> IsValidAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await connection.QueryAsync(
            $"SELECT indisvalid FROM pg_index WHERE indexrelid = to_regclass('{Index}')", null, row => row.GetBoolean(0), cancellationToken)
        is [true];

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken) =>
        await database.Requests.ReadAsync(connection => IsValidAsync(connection, cancellationToken), cancellationToken)
            ? null
            : new PendingRebuild(Name, 0, 0);

    /// <remarks>The connection is not pooled, so closing it releases the lock.</remarks>
    public Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken) => database.Unlimited.ReadAsync(
        async connection =>
        {
            var locked = await connection.QueryAsync(
                "SELECT pg_try_advisory_lock(@Lock)", new { Lock }, row => row.GetBoolean(0), cancellationToken);
            if (!locked[0])
                return RebuildStep.Busy;
            if (!await IsValidAsync(connection, cancellationToken))
            {
                // An interrupted build leaves an invalid index.
                await connection.ExecuteAsync($"DROP INDEX CONCURRENTLY IF EXISTS {Index}", null, cancellationToken);
                await connection.ExecuteAsync($"CREATE INDEX CONCURRENTLY {Definition}", null, cancellationToken);
            }

            // Startup skips this check while it would have to read the whole audit log.
            await LostRevocations.RestoreAsync(connection, database.Dialect, cancellationToken);
            return RebuildStep.Complete;
        },
        cancellationToken);
}
