namespace Approvals.Cluster.Tests.History;

internal sealed record StoredEvent(int Version, string Type, DateTimeOffset At, string Payload, string Record, string PrevHash, string Hash);
