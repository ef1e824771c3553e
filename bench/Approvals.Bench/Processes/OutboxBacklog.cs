using Npgsql;

namespace Approvals.Bench.Processes;

/// <summary>The events in a host's database whose notifications are not planned yet.</summary>
internal static class OutboxBacklog
{
    /// <summary>Returns at once for a host that has no outbox table.</summary>
    public static async Task WaitUntilEmptyAsync(PostgresCluster postgres, string database, CancellationToken cancellationToken)
    {
        await using var connection = new NpgsqlConnection(postgres.ConnectionString(database));
        await connection.OpenAsync(cancellationToken);
        await using var hasOutbox = new NpgsqlCommand("SELECT to_regclass('approval_intents') IS NOT NULL", connection);
        await using var hasRows = new NpgsqlCommand("SELECT EXISTS (SELECT FROM approval_intents)", connection);
        if (await hasOutbox.ExecuteScalarAsync(cancellationToken) is not true)
            return;
        while (await hasRows.ExecuteScalarAsync(cancellationToken) is true)
            await Task.Delay(TimeSpan.FromMilliseconds(10), cancellationToken);
    }
}
