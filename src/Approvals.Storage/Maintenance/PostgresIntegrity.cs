using Approvals.Application.Maintenance;

namespace Approvals.Storage.Maintenance;

/// <summary>Reports what PostgreSQL itself knows, without reading any table.</summary>
internal sealed class PostgresIntegrity(SqlDatabase database) : IDatabaseIntegrity
{
    public Task<IReadOnlyList<string>> FindDamageAsync(CancellationToken cancellationToken) => database.Requests.QueryAsync(
        "SELECT checksum_failures FROM pg_stat_database WHERE datname = current_database() AND checksum_failures > 0",
        null,
        row => $"PostgreSQL has counted {row.GetInt64(0)} checksum failures in this database. Its log names the damaged files.",
        cancellationToken);

    public Task<string?> FindWriteObstacleAsync(CancellationToken cancellationToken) => database.Requests.QuerySingleOrDefaultAsync(
        "SELECT pg_is_in_recovery() WHERE current_setting('transaction_read_only') = 'on'",
        null,
        row => row.GetBoolean(0)
            ? "The PostgreSQL server is a read-only standby. Connect to the primary."
            : "PostgreSQL is read-only, because default_transaction_read_only is on. Some hosting services set it when the disk is full.",
        cancellationToken);
}
