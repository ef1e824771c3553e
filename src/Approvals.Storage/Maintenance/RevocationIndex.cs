using Approvals.Application.Maintenance;

namespace Approvals.Storage.Maintenance;

/// <summary>Builds the index of migration 0036 on PostgreSQL.</summary>
internal sealed class RevocationIndex(SqlDatabase database) : IRebuild
{
    public const string Name = "revocation index";

    public static ConcurrentIndex Index { get; } =
        new("approval_audit_log_revoked", "approval_audit_log (approval_id) WHERE type = 'revoked'");

    public async Task<PendingRebuild?> PendingAsync(CancellationToken cancellationToken) =>
        await database.Requests.ReadAsync(connection => Index.IsValidAsync(connection, cancellationToken), cancellationToken)
            ? null
            : new PendingRebuild(Name, 0, 0);

    public Task<RebuildStep> AdvanceAsync(CancellationToken cancellationToken) => database.Unlimited.ReadAsync(
        async connection =>
        {
            if (!await Index.TryBuildAsync(connection, cancellationToken))
                return RebuildStep.Busy;

            // Startup skips this check while it would have to read the whole audit log.
            await LostRevocations.RestoreAsync(connection, cancellationToken);
            return RebuildStep.Complete;
        },
        cancellationToken);
}
