namespace Approvals.Cluster.Tests.History;

internal sealed record StoredEvent(int Version, string Type, DateTimeOffset At, string Payload, string Record, string PrevHash, string Hash)
{
    /// <summary>True only if <see cref="EventWriters"/> has recorded that a node of the previous release wrote the event.</summary>
    public bool IsFromPreviousRelease { get; init; }
}
