namespace Approvals.Cli.Service;

internal sealed record ClusterState(IReadOnlyList<ClusterNode> Nodes)
{
    public long Pending { get; init; }

    /// <summary>Timers that are due and have not run yet.</summary>
    public long Overdue { get; init; }

    /// <summary>Messages that are due and were not sent.</summary>
    public long Backlog { get; init; }

    public long JournalLagMs { get; init; }
}
