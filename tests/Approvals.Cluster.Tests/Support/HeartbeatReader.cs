using Approvals.Cluster.Tests.History;
using Npgsql;

namespace Approvals.Cluster.Tests.Support;

/// <summary>Reads the heartbeats of the nodes directly from the database, so that network faults do not hide where the shards are.</summary>
internal static class HeartbeatReader
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(400);

    /// <summary>Reads until <paramref name="over"/> is cancelled, and then adds the hosts of the shards to the history.</summary>
    public static async Task RecordAsync(TestCluster cluster, Recorder recorder, CancellationToken over)
    {
        var stays = new ShardStays();
        await using var database = NpgsqlDataSource.Create(cluster.Database);
        using var pause = new PeriodicTimer(Interval);
        while (!over.IsCancellationRequested && await pause.WaitForNextTickAsync(CancellationToken.None))
        {
            try
            {
                await ReadAsync(cluster, database, stays);
            }
            catch (NpgsqlException)
            {
                // The database is down, so there are no new heartbeats either.
            }
        }

        foreach (var stay in stays.All)
            recorder.Note(stay);
    }

    private static async Task ReadAsync(TestCluster cluster, NpgsqlDataSource database, ShardStays stays)
    {
        await using var command = database.CreateCommand("SELECT id, address, heartbeat_at, shards::int[] FROM cluster_nodes WHERE address IS NOT NULL AND removed_at IS NULL");
        await using var rows = await command.ExecuteReaderAsync();
        while (await rows.ReadAsync())
        {
            var at = LatenessRules.Microseconds(await rows.GetFieldValueAsync<DateTimeOffset>(2));
            stays.AddHeartbeat(rows.GetString(0), cluster.NodeAt(rows.GetString(1)).Number, at, await rows.GetFieldValueAsync<int[]>(3));
        }
    }
}
