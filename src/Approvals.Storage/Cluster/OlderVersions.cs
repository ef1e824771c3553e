using Approvals.Application.Cluster;
using Approvals.Storage.Migrations;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Cluster;

internal sealed class OlderVersions(SqlDatabase database, ILogger<OlderVersions>? log = null) : IOlderVersions
{
    /// <summary>The condition for a row of <c>cluster_nodes</c> whose node may still answer calls.</summary>
    /// <remarks>A node that is silent for longer has been removed by the others, and shuts down when it returns.</remarks>
    internal const string IsNodeUp = "state <> 'gone' AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - interval '15 seconds'";

    private string IsOneUp => database.Dialect.Either(
        $"EXISTS (SELECT FROM cluster_nodes WHERE coalesce(schema_version, 0) <= {RollbackPlan.PreviousSchema} AND {IsNodeUp})", "false");

    public async Task ShutOutAsync(CancellationToken cancellationToken)
    {
        var changed = await database.Requests.ExecuteAsync(
            $"""
            UPDATE schema_migrations SET compatible_from = version
            WHERE version = {RollbackPlan.PreviousSchema + 1} AND compatible_from < version AND NOT {IsOneUp}
            """,
            null, cancellationToken);
        if (changed > 0)
        {
            log?.LogWarning(
                "A new feature was used, so version {Release} can no longer start on this database. 'doctor' shows how to return to it",
                RollbackPlan.PreviousRelease);
        }

        if (await IsOneRunningAsync(cancellationToken))
            throw new OlderVersionException();
    }

    public async Task<bool> IsOneRunningAsync(CancellationToken cancellationToken) =>
        (await database.Requests.QueryAsync($"SELECT {IsOneUp}", null, row => row.GetBoolean(0), cancellationToken))[0];
}
