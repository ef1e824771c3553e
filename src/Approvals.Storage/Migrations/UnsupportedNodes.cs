using Approvals.Application.Journal;
using Approvals.Storage.Postgres;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Storage.Migrations;

/// <summary>
/// Finds the nodes from before the previous release. They would misread what this version writes, so no migration runs beside them.
/// SQLite needs no check, because its file lock admits only one server.
/// </summary>
public static class UnsupportedNodes
{
    public const string Remedy = "stop all nodes before you upgrade (on Kubernetes, scale the deployment to zero)";

    /// <summary>Reads the optional columns through JSON, because early schemas lack them.</summary>
    private static readonly string Heartbeats = $"""
        SELECT id, heartbeat_at FROM cluster_nodes node
        WHERE state <> 'gone' AND heartbeat_at > clock_timestamp() - interval '10 seconds' AND to_jsonb(node) ->> 'removed_at' IS NULL
          AND coalesce((to_jsonb(node) ->> 'schema_version')::integer, 0) < {RollbackPlan.PreviousSchema}
        """;

    /// <returns>Why the missing migrations cannot be applied, as a clause; null if they can.</returns>
    public static Task<string?> FindObstacleAsync(IServiceProvider storage, SchemaDifference schema, CancellationToken cancellationToken) =>
        FindObstacleAsync(storage.GetRequiredService<SqlDatabase>(), schema, cancellationToken);

    /// <exception cref="SchemaException">Migrations are missing, and such a node is running.</exception>
    internal static async Task RefuseAsync(SqlDatabase database, SchemaDifference schema, CancellationToken cancellationToken)
    {
        if (await FindObstacleAsync(database, schema, cancellationToken) is { } obstacle)
            throw new SchemaException($"The database cannot be upgraded, because {obstacle}. Nothing was changed. To continue, {Remedy}.");
    }

    private static async Task<string?> FindObstacleAsync(SqlDatabase database, SchemaDifference schema, CancellationToken cancellationToken)
    {
        if (database is not PostgresDatabase postgres || schema.IsDatabaseNew || schema.Missing.Count == 0)
            return null;
        var node = await LiveNodes.FindAsync(postgres.Unlimited, Heartbeats, postgres.Time, cancellationToken);
        return node is null ? null : $"node {node} is running a version before {RollbackPlan.PreviousRelease}";
    }
}
