namespace Approvals.Cluster.Tests.History;

/// <summary>A period in which one process of a node hosted a shard without interruption, in microseconds since the Unix epoch.</summary>
internal sealed record ShardStay(int Shard, int Node, long From, long To);
