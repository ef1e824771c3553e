using Approvals.Actors.Changes;
using Approvals.Actors.Messages;

namespace Approvals.Actors.Tests.Changes;

public sealed class PendingSignalsTests
{
    [Fact]
    public void Node_without_a_cluster_keeps_no_signals_for_other_nodes()
    {
        var pendingSignals = new PendingSignals();
        pendingSignals.Add("user:ann");
        pendingSignals.Add(new ApprovalChanged(Guid.NewGuid(), 1, IsPending: true));
        pendingSignals.Waiting.TryRead(out _).ShouldBeFalse();
    }
}
