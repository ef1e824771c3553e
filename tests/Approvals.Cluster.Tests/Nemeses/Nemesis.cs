namespace Approvals.Cluster.Tests.Nemeses;

/// <summary>One kind of fault that a test causes and ends. The word "nemesis" is from the test tool Jepsen.</summary>
/// <param name="Name">The name in the history and in the report.</param>
/// <param name="Strike">Causes the fault and ends it. Returns when the broken part works again.</param>
internal sealed record Nemesis(string Name, Func<FaultTarget, Task> Strike)
{
    /// <summary>True for a fault of the database, because it stops every node.</summary>
    public bool Halts { get; init; }

    /// <summary>True if the target node cannot reach the database during the fault.</summary>
    public bool CutsOff { get; init; }

    /// <summary>True if the process of the target node is paused during the fault.</summary>
    public bool Pauses { get; init; }

    /// <summary>True for a planned restart, which breaks nothing but stops every node in turn. No other fault may run at the same time.</summary>
    public bool IsOrderly { get; init; }
}
