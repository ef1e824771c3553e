using Approvals.Application.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>The table of nodes for a process without a cluster: it contains only this process.</summary>
internal sealed class SingleNodeTable(Node self, NodeLifecycle lifecycle, CurrentLoad load) : INodeTable
{
    public Task<IReadOnlyList<NodeRow>> ReadAsync(CancellationToken cancellationToken)
    {
        var row = new NodeRow
        {
            Id = self.Id,
            Member = null,
            Address = self.Address,
            State = State,
            Version = self.Version,
            StartedAt = self.StartedAt,
            HeartbeatAge = TimeSpan.Zero,
            ClockOffsetMs = 0,
            Load = load.Read(),
        };
        return Task.FromResult<IReadOnlyList<NodeRow>>([row]);
    }

    public Task<bool> AskToDrainAsync(string id, TimeSpan nodeTimeout, CancellationToken cancellationToken)
    {
        if (id != self.Id)
            return Task.FromResult(false);
        lifecycle.AskToDrain();
        return Task.FromResult(true);
    }

    private NodeState State => lifecycle.Leaving.IsCancellationRequested ? NodeState.Leaving : self.Address is null ? NodeState.Joining : NodeState.Up;
}
