using System.Data.Common;

namespace Approvals.Storage.Migrations;

/// <summary>
/// Migration 0001 creates <c>approval_search_version</c> without a key, and PostgreSQL refuses to update such a table in a publication.
/// Released migrations update it, so a later migration would be too late to fix that.
/// </summary>
internal static class ReplicaIdentity
{
    public const string Name = "replica identity of approval_search_version";

    public static async Task<bool> IsMissingAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken) =>
        dialect == SqlDialect.Postgres && await connection.QueryAsync(
            "SELECT relreplident <> 'f' FROM pg_class WHERE oid = to_regclass('approval_search_version')",
            null, row => row.GetBoolean(0), cancellationToken) is [true];

    /// <summary>Unlike a new key, <c>FULL</c> needs no change on existing subscribers.</summary>
    public static async Task EnsureAsync(DbConnection connection, SqlDialect dialect, CancellationToken cancellationToken)
    {
        if (await IsMissingAsync(connection, dialect, cancellationToken))
            await connection.ExecuteAsync("ALTER TABLE approval_search_version REPLICA IDENTITY FULL", null, cancellationToken);
    }
}
