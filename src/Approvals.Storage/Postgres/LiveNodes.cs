namespace Approvals.Storage.Postgres;

/// <summary>Finds the nodes that use a database. A backup or a crash leaves recent heartbeats too, so only a new one counts.</summary>
internal static class LiveNodes
{
    private const int Polls = 40;
    private const string OfAllNodes = $"SELECT id, heartbeat_at FROM cluster_nodes WHERE id IN ({PostgresDatabase.RunningNodes})";

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>Takes up to ten seconds if the database has a recent heartbeat.</summary>
    /// <returns>The ID of one node; null if none is running.</returns>
    public static async Task<string?> FindAsync(SqlDatabase database, CancellationToken cancellationToken) =>
        database is PostgresDatabase postgres ? await FindAsync(postgres.Requests, OfAllNodes, postgres.Time, cancellationToken) : null;

    /// <param name="heartbeats">Selects the ID and the heartbeat of the candidates, which have a recent heartbeat.</param>
    public static async Task<string?> FindAsync(ISqlPool pool, string heartbeats, TimeProvider time, CancellationToken cancellationToken)
    {
        var first = await ReadAsync();
        var latest = first;
        for (var poll = 0; poll < Polls && latest.Count > 0; poll++)
        {
            await Task.Delay(Interval, time, cancellationToken);
            latest = await ReadAsync();
            if (latest.Except(first).FirstOrDefault().Node is { } node)
                return node;
        }

        return null;

        Task<IReadOnlyList<(string Node, DateTimeOffset At)>> ReadAsync() =>
            pool.QueryAsync(heartbeats, null, row => (row.GetString(0), row.Time(1)), cancellationToken);
    }
}
