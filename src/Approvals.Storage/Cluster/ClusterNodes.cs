using System.Data;
using System.Data.Common;
using Approvals.Application.Cluster;
using Approvals.Application.TwoPerson;
using Approvals.Storage.Migrations;

namespace Approvals.Storage.Cluster;

/// <summary>The table <c>cluster_nodes</c>, which only PostgreSQL has. Nodes find each other through it, and operators see them in it.</summary>
internal sealed class ClusterNodes(SqlDatabase database, TwoPersonOptions? admin = null) : IClusterDirectory, INodeTable
{
    /// <summary>
    /// Only one node at a time may form a cluster or remove others. The lock is a statement of its own, so that the next statement sees what the
    /// previous holder of the lock has written. It is a lock of the transaction, because poolers and failovers lose locks of a session. The number is
    /// arbitrary: nothing else in this database locks it.
    /// </summary>
    private const string Lock = "DO 'BEGIN PERFORM pg_advisory_xact_lock(18419501744748129); END'";

    private readonly int schemaVersion = Migration.Of(database.Dialect, "Migrations")[^1].Version;

    public Task<DirectoryView> RegisterAsync(Heartbeat first, NodeAddress address, CancellationToken cancellationToken) => ViewAsync(
        first.Id,
        """
        INSERT INTO cluster_nodes (
          id, address, state, version, started_at, heartbeat_at, clock_offset_ms, armed, akka_address, akka_uid, schema_version,
          admin_settings)
        VALUES (@Id, @Address, @state, @Version, clock_timestamp(), clock_timestamp(), @ClockOffsetMs, @Armed, @Akka, @Uid, @schemaVersion,
          @adminSettings)
        ON CONFLICT (id) DO NOTHING
        """,
        new
        {
            first.Id,
            first.Address,
            state = EnumNames.Of(first.State),
            first.Version,
            first.ClockOffsetMs,
            first.Load.Armed,
            address.Akka,
            address.Uid,
            schemaVersion,
            adminSettings = admin?.Digest,
        },
        cancellationToken);

    public Task<DirectoryView> HeartbeatAsync(Heartbeat beat, long? clusterId, TimeSpan forgetAfter, CancellationToken cancellationToken) => ViewAsync(
        beat.Id,
        // A node that was silent for as long itself forgets nobody, because this statement may have been held up by a stall of the database.
        """
        DELETE FROM cluster_nodes
        WHERE heartbeat_at <= clock_timestamp() - @forgetAfter AND id <> @Id
          AND EXISTS (SELECT FROM cluster_nodes self WHERE self.id = @Id AND self.heartbeat_at > clock_timestamp() - @forgetAfter);
        UPDATE cluster_nodes
        SET address = @Address, state = @state, version = @Version, heartbeat_at = clock_timestamp(), clock_offset_ms = @ClockOffsetMs, armed = @Armed,
          cluster_id = coalesce(@clusterId, cluster_id), active = @Active, shards = @shards
        WHERE id = @Id AND state <> 'gone'
        """,
        new
        {
            beat.Id,
            beat.Address,
            state = EnumNames.Of(beat.State),
            beat.Version,
            beat.ClockOffsetMs,
            beat.Load.Armed,
            clusterId,
            beat.Load.Active,
            shards = beat.Load.Shards.ToArray(),
            forgetAfter,
        },
        cancellationToken);

    public Task<DirectoryView> FormAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken) => ViewAsync(
        id,
        $"""
        {Lock};
        UPDATE cluster_nodes
        SET cluster_id = nextval('cluster_ids'), state = 'up', heartbeat_at = clock_timestamp()
        WHERE id = @id AND cluster_id IS NULL AND removed_at IS NULL AND heartbeat_at > clock_timestamp() - @nodeTimeout
          AND NOT EXISTS (
            SELECT FROM cluster_nodes other
            WHERE other.id <> @id AND other.cluster_id IS NOT NULL AND other.state = 'up' AND other.removed_at IS NULL
              AND greatest(other.heartbeat_at, pg_postmaster_start_time()) > clock_timestamp() - @nodeTimeout)
        """,
        new { id, nodeTimeout }, cancellationToken);

    public Task<DirectoryView> RemoveAsync(string id, IReadOnlyCollection<NodeAddress> others, CancellationToken cancellationToken) => ViewAsync(
        id,
        $"""
        {Lock};
        UPDATE cluster_nodes
        SET removed_at = clock_timestamp()
        WHERE (akka_address, akka_uid) IN (SELECT * FROM unnest(@addresses, @uids)) AND removed_at IS NULL
          AND EXISTS (SELECT FROM cluster_nodes self WHERE self.id = @id AND self.removed_at IS NULL)
        """,
        new { id, addresses = others.Select(node => node.Akka).ToArray(), uids = others.Select(node => node.Uid).ToArray() }, cancellationToken);

    public Task<IReadOnlyList<NodeRow>> ReadAsync(CancellationToken cancellationToken) => database.Background.QueryAsync(
        """
        SELECT id, akka_address, akka_uid, address, state, version, started_at, clock_timestamp() - heartbeat_at AS heartbeat_age, clock_offset_ms, shards, armed, active
        FROM cluster_nodes
        ORDER BY started_at, id
        """,
        null,
        row => new NodeRow
        {
            Id = row.GetString("id"),
            Member = new NodeAddress(row.GetString("akka_address"), row.GetInt64("akka_uid")),
            Address = row.TextOrNull("address"),
            State = StateOf(row.GetString("state")),
            Version = row.GetString("version"),
            StartedAt = row.Time("started_at"),
            HeartbeatAge = row.Span("heartbeat_age"),
            ClockOffsetMs = row.IsDBNull("clock_offset_ms") ? null : row.GetDouble("clock_offset_ms"),
            Load = new NodeLoad(row.GetFieldValue<short[]>("shards"), row.GetInt32("armed"), row.GetInt32("active")),
        },
        cancellationToken);

    public async Task<bool> AskToDrainAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken) => await database.Background.ExecuteAsync(
        """
        UPDATE cluster_nodes
        SET drain_requested_at = coalesce(drain_requested_at, clock_timestamp())
        WHERE id = @id AND state <> 'gone' AND heartbeat_at > clock_timestamp() - @nodeTimeout
        """,
        new { id, nodeTimeout }, cancellationToken) == 1;

    private async Task<DirectoryView> ViewAsync(string self, string change, object values, CancellationToken cancellationToken)
    {
        var rows = await database.Background.WriteAsync(
            $"""
            {change};
            SELECT date_trunc('milliseconds', now.at), n.id, n.akka_address, n.akka_uid, n.state, n.cluster_id, now.at - n.heartbeat_at AS heartbeat_age,
              n.removed_at IS NOT NULL AS is_removed, n.drain_requested_at IS NOT NULL AS is_to_drain
            FROM (SELECT clock_timestamp() AS at) now LEFT JOIN cluster_nodes n ON true
            ORDER BY n.started_at, n.id
            """,
            values, row => (At: row.Time(0), Node: row.IsDBNull("id") ? null : Node(row)), cancellationToken);
        var nodes = rows.Select(row => row.Node).OfType<ClusterNode>().ToList();
        return new DirectoryView(nodes.Find(node => node.Id == self), [.. nodes.Where(node => node.Id != self)], nodes.Max(node => node.ClusterId), rows[0].At);
    }

    private static ClusterNode Node(DbDataReader row) => new()
    {
        Id = row.GetString("id"),
        Address = new NodeAddress(row.GetString("akka_address"), row.GetInt64("akka_uid")),
        State = StateOf(row.GetString("state")),
        ClusterId = row.IsDBNull("cluster_id") ? null : row.GetInt64("cluster_id"),
        HeartbeatAge = row.Span("heartbeat_age"),
        IsRemoved = row.GetBoolean("is_removed"),
        IsToDrain = row.GetBoolean("is_to_drain"),
    };

    /// <summary>A state of a newer version counts as gone, so that this node neither joins through that node nor relies on its shards.</summary>
    private static NodeState StateOf(string text) => EnumNames.Find<NodeState>(text) ?? NodeState.Gone;
}
