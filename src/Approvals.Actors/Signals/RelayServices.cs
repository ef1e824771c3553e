using Approvals.Actors.Changes;
using Approvals.Actors.Cluster;
using Approvals.Actors.Gateway;
using Approvals.Actors.Notifications;

namespace Approvals.Actors.Signals;

/// <summary>The services that <see cref="ChangeRelay"/> uses.</summary>
internal sealed record RelayServices
{
    public required Node Self { get; init; }

    public required PendingSignals PendingSignals { get; init; }

    public required ChangeFeed Feed { get; init; }

    public required NotificationSubscriptions Notifications { get; init; }

    public required EventStreamReader EventStream { get; init; }

    public required Reconciliation Reconciliation { get; init; }

    public required ApprovalGateway Gateway { get; init; }

    public required ActorOptions Options { get; init; }
}
