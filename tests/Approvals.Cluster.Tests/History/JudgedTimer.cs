namespace Approvals.Cluster.Tests.History;

/// <summary>A timer that fired, and the bound that applied to its lateness.</summary>
/// <param name="IsDeadline">False for a scheduled escalation.</param>
internal sealed record JudgedTimer(Guid Approval, ReplayedEvent Event, DateTimeOffset Due, TimeSpan Bound, bool IsDeadline)
{
    public TimeSpan Lateness => Event.At - Due;
}
