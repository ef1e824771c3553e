using Approvals.Application.Cluster;
using Approvals.Storage.Migrations;
using Microsoft.Extensions.Logging;

namespace Approvals.Storage.Cluster;

internal sealed class OlderVersions(SqlDatabase database, ILogger<OlderVersions>? log = null) : IOlderVersions
{
    /// <summary>The condition for a row of <c>cluster_nodes</c> whose node may still answer calls.</summary>
    /// <remarks>A node that is silent for longer has been removed by the others, and shuts down when it returns.</remarks>
    internal const string IsNodeUp = "state <> 'gone' AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - interval '15 seconds'";

    /// <summary>For each feature, the last migration of the first version that knows it.</summary>
    private static readonly Dictionary<NewFeature, int> Since = new()
    {
        [NewFeature.OwnRelease] = 57,
        [NewFeature.Attempts] = 57,
        [NewFeature.FinalReplacements] = 57,
        [NewFeature.ChangeRequests] = 57,
        [NewFeature.CallArguments] = 57,
        [NewFeature.CommenterRights] = 57,
        [NewFeature.FreezeSchedules] = 58,
        [NewFeature.RequestColumns] = 59,
    };

    public async Task ShutOutAsync(NewFeature feature, CancellationToken cancellationToken)
    {
        var since = Since[feature];
        var changed = await database.Requests.ExecuteAsync(
            $"""
            UPDATE schema_migrations SET compatible_from = {since}
            WHERE version = {since} AND compatible_from < {since} AND NOT {IsOneUp(feature)}
            """,
            null, cancellationToken);
        if (changed > 0)
        {
            log?.LogWarning(
                "A new feature was used, so version {Release} can no longer start on this database. 'doctor' shows how to return to it",
                RollbackPlan.PreviousRelease);
        }

        if (await IsOneRunningAsync(feature, cancellationToken))
            throw new OlderVersionException();
    }

    public async Task<bool> IsOneRunningAsync(NewFeature feature, CancellationToken cancellationToken) =>
        (await database.Requests.QueryAsync($"SELECT {IsOneUp(feature)}", null, row => row.GetBoolean(0), cancellationToken))[0];

    private string IsOneUp(NewFeature feature) => database.Dialect.Either(
        $"EXISTS (SELECT FROM cluster_nodes WHERE coalesce(schema_version, 0) < {Since[feature]} AND {IsNodeUp})", "false");
}
