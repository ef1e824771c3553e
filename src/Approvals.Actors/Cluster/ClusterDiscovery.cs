using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;
using Approvals.Application;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Logging;
using AkkaCluster = Akka.Cluster.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// The membership of this node: <see cref="Joining"/>, <see cref="Joined"/>, <see cref="Up"/> and <see cref="Ended"/>. The process exits
/// when the node is downed, quarantined or removed, when a newer cluster is formed, or when the node's row is deleted.
/// <see cref="ClusterJoining"/> and <see cref="NodeHeartbeats"/> share this actor's mailbox, because the answer to one query determines
/// the next query.
/// </summary>
#pragma warning disable CA1001 // Akka does not dispose actors, so PostStop disposes the fields.
internal sealed class ClusterDiscovery : ReceiveActor, IWithTimers
#pragma warning restore CA1001
{
    /// <summary>
    /// An admitted node is up within this time after dead members are detected. It may never be up if the member that admitted it was
    /// downed before the others heard of the new node, because they ignore the new node. The node then exits and joins again.
    /// </summary>
    public static readonly TimeSpan UpLimit = TimeSpan.FromSeconds(15);

    private const string Downed = "it was marked as down";

    private readonly Node thisNode;
    private readonly ClusterMembers members;
    private readonly NodeLifecycle lifecycle;
    private readonly INodeExit exit;
    private readonly TimeProvider time;
    private readonly SchemaGate? schema;
    private readonly AkkaCluster cluster = AkkaCluster.Get(Context.System);
    private readonly CoordinatedShutdown shutdown = CoordinatedShutdown.Get(Context.System);
    private readonly TimeSpan upLimit;
    private readonly NodeHeartbeats heartbeats;
    private readonly ClusterJoining joining;
    private readonly SplitDetector split;
    private readonly CancellationTokenRegistration leaving;

    /// <summary>
    /// When this node began to wait to be up. A failed query restarts the wait: new nodes wait until dead members are downed, and downing
    /// needs the database.
    /// </summary>
    private long waitsSince;

    public ClusterDiscovery(
        Node thisNode, IClusterDirectory directory, ClusterMembers members, NodeLifecycle lifecycle, CurrentLoad load, INodeExit exit,
        TimeProvider time, ILogger<ClusterDiscovery> log, SchemaGate? schema = null)
    {
        this.thisNode = thisNode;
        this.members = members;
        this.lifecycle = lifecycle;
        this.exit = exit;
        this.time = time;
        this.schema = schema;
        var pause = Context.System.Settings.Config.GetTimeSpan("akka.cluster.failure-detector.acceptable-heartbeat-pause");
        upLimit = thisNode.UpLimit + pause;
        var self = Self;
        heartbeats = new NodeHeartbeats(thisNode, AddressOf(cluster.SelfUniqueAddress), directory, load, self, time, log);
        joining = new ClusterJoining(thisNode, cluster, directory, heartbeats, Timers, log);
        split = new SplitDetector(thisNode, thisNode.UpLimit, time);
        leaving = lifecycle.Leaving.Register(() => self.Tell(Left.Instance));
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "write-last-heartbeat", OnShutdownAsync);
        Joining();
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        cluster.Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsEvents, typeof(ClusterEvent.IMemberEvent));
        // Akka only publishes this event. Without a subscriber the node would go on, isolated from all others.
        Context.System.EventStream.Subscribe(Self, typeof(ThisActorSystemQuarantinedEvent));
        var self = Self;
        // Akka stops its cluster actors as soon as it knows that this node was downed, and may then publish no event about it.
        cluster.RegisterOnMemberRemoved(() => self.Tell(Expelled.Instance));
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, TimeSpan.Zero, thisNode.HeartbeatInterval);
    }

    protected override void PostStop()
    {
        cluster.Unsubscribe(Self);
        leaving.Dispose();
        heartbeats.Dispose();
    }

    internal static NodeAddress AddressOf(UniqueAddress member) => new(member.Address.ToString(), member.Uid);

    /// <summary>No cluster has admitted this node yet.</summary>
    private void Joining()
    {
        Receive<Tick>(_ => schema is { IsOpen: false }, _ => heartbeats.SkipTick());
        Receive<NodeHeartbeats.Answered>(OnAnswerWhileJoining);
        Receive<ClusterJoining.TimedOut>(_ =>
        {
            joining.OnTimedOut();
            heartbeats.Send();
        });
        Receive<ClusterEvent.IMemberEvent>(IsAdmission, OnAdmitted);
        ReceiveUntilEnded();
    }

    /// <summary>This node is admitted, or weakly up. It still reports "joining", because it cannot reliably admit others.</summary>
    private void Joined()
    {
        Receive<NodeHeartbeats.Answered>(answer => OnAnswerAsMember(answer, _ => ReasonIfNotUpInTime()));
        Receive<ClusterEvent.MemberUp>(IsAboutThisNode, _ => BecomeUp());
        ReceiveUntilEnded();
    }

    private void Up()
    {
        Receive<NodeHeartbeats.Answered>(answer => OnAnswerAsMember(answer, ReasonIfSplit));
        ReceiveUntilEnded();
    }

    /// <summary>The process is exiting. The query and the join that are in progress finish, but nothing new starts.</summary>
    private void Ended()
    {
        Receive<NodeHeartbeats.Answered>(Record);
        Receive<Status.Failure>(OnQueryFailed);
        Receive<ClusterJoining.TimedOut>(_ => joining.OnTimedOut());
        Receive<ClusterEvent.IMemberEvent>(IsAdmission, _ => joining.OnAdmitted());
        ReceiveAny(_ => { });
    }

    /// <summary>The first matching handler receives a message, so each state registers these handlers after its own.</summary>
    private void ReceiveUntilEnded()
    {
        Receive<Tick>(_ =>
        {
            joining.OnTick();
            heartbeats.OnTick();
        });
        Receive<Status.Failure>(OnQueryFailed);
        Receive<Left>(_ => heartbeats.MoveTo(NodeState.Leaving));
        Receive<ClusterEvent.IMemberEvent>(OnDeparture);
        Receive<Expelled>(_ => OnExpelled());
        Receive<ForeignCluster>(_ => End("the node it joined uses a different database"));
        Receive<ThisActorSystemQuarantinedEvent>(quarantine => End($"it was quarantined by {quarantine.RemoteAddress}"));
    }

    private void OnAnswerWhileJoining(NodeHeartbeats.Answered answer)
    {
        Record(answer);
        if (!heartbeats.IsLeaving && ReasonIfExcluded(answer.View) is { } reason)
        {
            End(reason);
            return;
        }

        DrainIfAsked(answer.View);
        if (!heartbeats.IsLeaving)
            joining.Attempt(answer.View);
        heartbeats.SendIfDue();
    }

    /// <param name="reasonOfState">Returns the current state's own reason to exit, or null.</param>
    private void OnAnswerAsMember(NodeHeartbeats.Answered answer, Func<DirectoryView, string?> reasonOfState)
    {
        var view = answer.View;
        Record(answer);
        if (heartbeats.ClusterId is null)
            IdentifyCluster(view);
        if (!heartbeats.IsLeaving && (ReasonIfExcluded(view) ?? reasonOfState(view)) is { } reason)
        {
            End(reason);
            return;
        }

        DrainIfAsked(view);
        heartbeats.SendIfDue();
    }

    private void Record(NodeHeartbeats.Answered answer)
    {
        heartbeats.OnAnswered(answer);
        // A member that is cut off from the database keeps its shards, so other nodes must run their commands and timers.
        if (answer.View.Others.Any(node => heartbeats.IsSilent(node) && IsMember(node.Address)))
            members.Changed();
    }

    private void OnQueryFailed(Status.Failure failure)
    {
        waitsSince = time.GetTimestamp();
        heartbeats.OnFailed(failure.Cause);
    }

    private void DrainIfAsked(DirectoryView view)
    {
        // The row may be gone when this node is leaving.
        if (view.Self is { IsToDrain: true })
            lifecycle.AskToDrain();
    }

    /// <summary>
    /// Reads the cluster ID from the members' rows. The contact's row can be wrong: its process may be dead, and a successor at the same
    /// address may have formed another cluster. If no member has a row, the cluster belongs to another installation.
    /// </summary>
    private void IdentifyCluster(DirectoryView view)
    {
        var addresses = cluster.State.Members.Select(member => AddressOf(member.UniqueAddress)).ToHashSet();
        heartbeats.ClusterId = view.Others.Where(node => addresses.Contains(node.Address)).Max(node => node.ClusterId);
        if (heartbeats.ClusterId is not null)
        {
            heartbeats.MarkDue();
            return;
        }

        if (time.GetElapsedTime(waitsSince) <= 2 * thisNode.HeartbeatInterval)
            return;
        var self = Self;
        _ = joining.RemoveDeadContactAsync(view).ContinueWith(_ => self.Tell(ForeignCluster.Instance), TaskScheduler.Default);
    }

    private string? ReasonIfExcluded(DirectoryView view)
    {
        if (view.Self is null)
            return "it missed too many heartbeats, and its row in cluster_nodes was removed";
        if (view.Self.IsRemoved)
            return "the other nodes removed it from the cluster";
        var own = heartbeats.ClusterId ?? view.Self.ClusterId;
        if (own < view.Newest)
            return $"it belongs to cluster {own}, but cluster {view.Newest} was formed while it was not sending heartbeats";
        return null;
    }

    private string? ReasonIfNotUpInTime() =>
        time.GetElapsedTime(waitsSince) > upLimit ? $"it did not become a full member within {upLimit.TotalSeconds:0} s" : null;

    private string? ReasonIfSplit(DirectoryView view)
    {
        var other = split.Observe(view, IsMember);
        return other is null ? null : $"the cluster has split, and this node is not connected to {other}";
    }

    private bool IsMember(NodeAddress node) => cluster.State.Members.Any(member => AddressOf(member.UniqueAddress) == node);

    private bool IsAboutThisNode(ClusterEvent.IMemberEvent change) => change.Member.UniqueAddress.Equals(cluster.SelfUniqueAddress);

    private bool IsAdmission(ClusterEvent.IMemberEvent change) =>
        IsAboutThisNode(change) && change is ClusterEvent.MemberJoined or ClusterEvent.MemberWeaklyUp or ClusterEvent.MemberUp;

    private void OnAdmitted(ClusterEvent.IMemberEvent change)
    {
        waitsSince = time.GetTimestamp();
        joining.OnAdmitted();
        heartbeats.ClusterId = joining.Formed;
        heartbeats.Send();
        if (change is ClusterEvent.MemberUp)
            BecomeUp();
        else
            Become(Joined);
    }

    private void BecomeUp()
    {
        Become(Up);
        heartbeats.MoveTo(NodeState.Up);
    }

    private void OnDeparture(ClusterEvent.IMemberEvent change)
    {
        if (!IsAboutThisNode(change))
            return;
        if (change is ClusterEvent.MemberLeft or ClusterEvent.MemberExited)
            heartbeats.MoveTo(NodeState.Leaving);
        else if (change is ClusterEvent.MemberDowned or ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down })
            End(Downed);
    }

    /// <summary>During a shutdown the removal is expected, so it is not an error.</summary>
    private void OnExpelled()
    {
        if (shutdown.ShutdownReason is null)
            End(Downed);
    }

    private void End(string reason)
    {
        // A leaving node exits anyway, and does so gracefully.
        if (heartbeats.IsLeaving)
            return;
        Become(Ended);
        exit.End(reason);
        // Members that can still hear this node learn of the exit immediately, and the cluster extension stops.
        cluster.Down(cluster.SelfAddress);
        // Skips the earlier phases, because this node has no shards to hand over and no cluster to leave.
        _ = shutdown.Run(CoordinatedShutdown.ClusterDowningReason.Instance, CoordinatedShutdown.PhaseClusterShutdown);
    }

    private async Task<Akka.Done> OnShutdownAsync()
    {
        var isExpected = shutdown.ShutdownReason is CoordinatedShutdown.ClrExitReason
            or CoordinatedShutdown.ActorSystemTerminateReason
            or CoordinatedShutdown.ClusterDowningReason;
        // For example, Akka.Remote ends the actor system when its own connection to another node fails in the TLS handshake.
        if (!isExpected)
            exit.End($"its actor system terminated unexpectedly: {shutdown.ShutdownReason?.GetType().Name}");
        await heartbeats.SendLastAsync();
        return Akka.Done.Instance;
    }

    private sealed class Tick
    {
        public static readonly Tick Instance = new();
    }

    private sealed class Left
    {
        public static readonly Left Instance = new();
    }

    private sealed class ForeignCluster
    {
        public static readonly ForeignCluster Instance = new();
    }

    private sealed class Expelled
    {
        public static readonly Expelled Instance = new();
    }
}
