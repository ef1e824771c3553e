namespace Approvals.Cluster.Tests.History;

/// <summary>A fault that the test caused, with its begin and end in microseconds since the Unix epoch.</summary>
/// <param name="Halts">True if no node could fire timers during the fault.</param>
internal sealed record Fault(string Name, long From, long To, bool Halts)
{
    /// <summary>The number of the node that could not reach the database during the fault, if any.</summary>
    public int? CutOffNode { get; init; }

    /// <summary>The number of the node whose process was paused during the fault, if any.</summary>
    public int? PausedNode { get; init; }
}
