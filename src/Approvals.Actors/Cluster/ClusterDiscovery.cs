using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Logging;
using AkkaCluster = Akka.Cluster.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Finds the other nodes through the database, joins their cluster or forms a new one, and writes the heartbeat of this node. It ends the process
/// when this node is no longer a member: the node was downed, quarantined or removed by the others, a newer cluster was formed, or the node's row was
/// deleted.
/// </summary>
#pragma warning disable CA1001 // Akka does not dispose actors, so PostStop disposes the fields.
internal sealed class ClusterDiscovery : ReceiveActor, IWithTimers
#pragma warning restore CA1001
{
    /// <summary>If a node does not answer a join in this time, the next node is tried.</summary>
    public static readonly TimeSpan JoinLimit = TimeSpan.FromSeconds(3);

    /// <summary>
    /// Within this time after the dead members were noticed, a node that was let in is up. It may never become up when the member that let it in was taken out before the others had
    /// heard of the new node: they ignore what it says. Then it ends, and joins again.
    /// </summary>
    public static readonly TimeSpan UpLimit = TimeSpan.FromSeconds(15);

    /// <summary>The last heartbeat of a stopping node may take this long, so that it does not delay the stop.</summary>
    private static readonly TimeSpan LastHeartbeatLimit = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan Never = TimeSpan.FromDays(3650);

    private readonly Node thisNode;
    private readonly IClusterDirectory directory;
    private readonly NodeLifecycle lifecycle;
    private readonly CurrentLoad load;
    private readonly INodeExit exit;
    private readonly TimeProvider time;
    private readonly ILogger<ClusterDiscovery> log;
    private readonly AkkaCluster cluster = AkkaCluster.Get(Context.System);
    private readonly TimeSpan upLimit;
    private readonly NodeAddress address;
    private readonly CoordinatedShutdown shutdown = CoordinatedShutdown.Get(Context.System);
    private readonly ClockOffset offset;
    private readonly SplitDetector split;

    /// <summary>
    /// After a stall of the database every member looks silent. Within this time after its end, those that live have written a heartbeat. With the usual
    /// interval it is shorter than <see cref="JoinLimit"/>, so that a node asks only one silent member before it forms a cluster.
    /// </summary>
    private readonly TimeSpan heartbeatsResumeWithin;

    private readonly HashSet<string> tried = new(StringComparer.Ordinal);
    private readonly CancellationTokenRegistration leaving;

    private NodeState state = NodeState.Joining;
    private bool isEntered;
    private bool isQuerying;
    private bool isQueryRequested;
    private bool isJoined;
    private bool isUp;
    private bool isEnded;
    private bool hasHeartbeatFailed;
    private bool hasAskedToForm;
    private bool isAddressShared;

    /// <summary>Since when this node waits to be up. Without the database nobody can take out a dead member, for which all new nodes wait.</summary>
    private long waitsSince;

    /// <summary>Since when the database has answered this node without a stall. Only from then on the silence of a member says something about that member.</summary>
    private long answersSince;

    /// <summary>The cluster that this node has formed or joined; null until it is known which one let it in.</summary>
    private long? clusterId;
    private string? contact;

    public ClusterDiscovery(
        Node thisNode, IClusterDirectory directory, ClusterMembers members, NodeLifecycle lifecycle, CurrentLoad load, INodeExit exit,
        TimeProvider time, ILogger<ClusterDiscovery> log)
    {
        (this.thisNode, this.directory, this.lifecycle, this.load, this.exit, this.time, this.log) = (thisNode, directory, lifecycle, load, exit, time, log);
        upLimit = thisNode.UpLimit + Context.System.Settings.Config.GetTimeSpan("akka.cluster.failure-detector.acceptable-heartbeat-pause");
        address = AddressOf(cluster.SelfUniqueAddress);
        offset = new ClockOffset(log);
        split = new SplitDetector(thisNode, thisNode.UpLimit, time);
        answersSince = time.GetTimestamp();
        heartbeatsResumeWithin = thisNode.HeartbeatInterval + TimeSpan.FromSeconds(1.5);
        var self = Self;
        leaving = lifecycle.Leaving.Register(() => self.Tell(Left.Instance));
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeActorSystemTerminate, "write-last-heartbeat", WriteLastHeartbeatAsync);

        Receive<Tick>(_ => OnTick());
        Receive<Answered>(answered =>
        {
            offset.Measure(answered.AskedAt, answered.RoundTrip, answered.View.DatabaseTime);
            // The first answer, the first one after a failure, and one that came late.
            if (!isEntered || hasHeartbeatFailed || answered.RoundTrip > thisNode.NodeTimeout / 2)
                answersSince = time.GetTimestamp();
            if (HasCutOffMember(answered.View))
                members.Changed();
            OnView(answered.View);
        });
        Receive<Status.Failure>(failure => OnHeartbeatFailed(failure.Cause));
        Receive<JoinTimeout>(timeout => OnJoinTimeout(timeout.Contact));
        Receive<Left>(_ => MoveTo(NodeState.Leaving));
        Receive<ForeignCluster>(_ => End("the node it joined uses a different database"));
        Receive<ClusterEvent.IMemberEvent>(change => OnMember(change));
        Receive<Expelled>(_ => OnRemoved());
        Receive<ThisActorSystemQuarantinedEvent>(quarantine => End($"it was quarantined by {quarantine.RemoteAddress}"));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    private bool IsLeaving => state >= NodeState.Leaving;

    private long? MemberOf => isJoined ? clusterId : null;

    /// <summary>After an outage of the database the rows of living nodes are as old as those of dead ones, so none is deleted until they have written.</summary>
    private TimeSpan ForgetAfter => time.GetElapsedTime(answersSince) < UpLimit ? Never : thisNode.ForgetAfter;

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
        offset.Dispose();
    }

    internal static NodeAddress AddressOf(UniqueAddress member) => new(member.Address.ToString(), member.Uid);

    private Heartbeat HeartbeatOf(NodeState now) => new()
    {
        Id = thisNode.Id,
        Address = thisNode.Address,
        State = now,
        Version = thisNode.Version,
        ClockOffsetMs = offset.Milliseconds,
        Load = load.Read(),
    };

    private void OnTick()
    {
        // One attempt in each tick is enough: only the ages of heartbeats prevent the forming.
        hasAskedToForm = false;
        Query();
    }

    /// <summary>Writes a heartbeat and reads all rows. Only one query runs at a time, so that an old answer never follows a new one.</summary>
    private void Query()
    {
        if (isEnded)
            return;
        if (isQuerying)
        {
            isQueryRequested = true;
            return;
        }

        Query(() => isEntered
            ? directory.HeartbeatAsync(HeartbeatOf(state), MemberOf, ForgetAfter, CancellationToken.None)
            : directory.RegisterAsync(HeartbeatOf(state), address, CancellationToken.None));
    }

    private void Query(Func<Task<DirectoryView>> query)
    {
        (isQuerying, isQueryRequested) = (true, false);
        var (before, started) = (time.GetUtcNow(), time.GetTimestamp());
        _ = query().PipeTo(Self, success: view => new Answered(view, before, time.GetElapsedTime(started)));
    }

    private void OnHeartbeatFailed(Exception fault)
    {
        isQuerying = false;
        waitsSince = answersSince = time.GetTimestamp();
        if (!hasHeartbeatFailed)
            log.LogWarning("Heartbeat failed (consecutive failures will not be logged): {Reason}", fault.Message);
        hasHeartbeatFailed = true;
    }

    private void OnView(DirectoryView view)
    {
        (isQuerying, hasHeartbeatFailed, isEntered) = (false, false, true);
        if (isEnded)
            return;
        if (isJoined && clusterId is null)
        {
            clusterId = ClusterOfMembers(view);
            isQueryRequested |= clusterId is not null;
            if (clusterId is null && time.GetElapsedTime(waitsSince) > 2 * thisNode.HeartbeatInterval)
                LeaveForeignCluster(view);
        }

        if (ReasonToEnd(view) is { } reason)
        {
            End(reason);
            return;
        }

        // The row may be gone when this node is leaving.
        if (view.Self is { IsToDrain: true })
            lifecycle.AskToDrain();
        if (!isJoined && !IsLeaving && contact is null)
            FindCluster(view);
        if (isQueryRequested && !isQuerying)
            Query();
    }

    /// <summary>Why this node must end; null if it can go on. A node that is leaving ends anyway, in an orderly way.</summary>
    private string? ReasonToEnd(DirectoryView view) => view switch
    {
        _ when IsLeaving => null,
        { Self: null } => "it missed too many heartbeats, and its row in cluster_nodes was removed",
        { Self.IsRemoved: true } => "the other nodes removed it from the cluster",
        _ when (MemberOf ?? view.Self.ClusterId) is { } own && own < view.Newest => $"it belongs to cluster {own}, but cluster {view.Newest} was formed while it was not sending heartbeats",
        _ when isJoined && !isUp && time.GetElapsedTime(waitsSince) > upLimit => $"it did not become a full member within {upLimit.TotalSeconds:0} s",
        _ when isUp && split.Observe(view, IsMember) is { } other => $"the cluster has split, and this node is not connected to {other}",
        _ => null,
    };

    /// <summary>A member that is cut off from the database keeps its shards, so other nodes must run their commands and timers.</summary>
    private bool HasCutOffMember(DirectoryView view) => time.GetElapsedTime(answersSince) > heartbeatsResumeWithin
        && view.Others.Any(node => node.HeartbeatAge > heartbeatsResumeWithin && IsMember(node.Address));

    private bool IsMember(NodeAddress node) => cluster.State.Members.Any(member => AddressOf(member.UniqueAddress) == node);

    private void FindCluster(DirectoryView view)
    {
        if (view.Self!.ClusterId is { } formed)
        {
            clusterId = formed;
            contact = address.Akka;
            MoveTo(NodeState.Up);
            log.LogInformation("{Node} is forming cluster {Cluster}", thisNode.Id, formed);
            cluster.Join(cluster.SelfAddress);
            return;
        }

        var contacts = ContactsIn(view, thisNode.NodeTimeout);
        // Each silent member may live, so one is asked before this node forms another cluster.
        if (contacts.Count == 0 && time.GetElapsedTime(answersSince) < heartbeatsResumeWithin)
            contacts = [.. ContactsIn(view, TimeSpan.MaxValue).OrderBy(node => node.HeartbeatAge)];
        if (contacts.Count == 0)
        {
            if (hasAskedToForm)
            {
                WarnOfSharedAddress(view);
                return;
            }

            hasAskedToForm = true;
            Query(() => directory.FormAsync(thisNode.Id, thisNode.NodeTimeout, CancellationToken.None));
            return;
        }

        if (contacts.All(node => tried.Contains(node.Id)))
            tried.Clear();
        var next = contacts.First(node => !tried.Contains(node.Id));
        tried.Add(next.Id);
        contact = next.Address.Akka;
        log.LogInformation("{Node} is joining cluster {Cluster} at {Contact}", thisNode.Id, next.ClusterId, contact);
        cluster.Join(Address.Parse(contact));
        Timers.StartSingleTimer(nameof(JoinTimeout), new JoinTimeout(contact), JoinLimit);
    }

    /// <summary>
    /// The members that this node may ask. Its own address is in the row of its predecessor if it was started again with the same port. A node that joins
    /// its own address is a cluster of its own, and the others would not notice, because that cluster would have their number.
    /// </summary>
    private List<ClusterNode> ContactsIn(DirectoryView view, TimeSpan heardWithin) =>
        [.. view.Contacts(heardWithin).Where(node => node.Address.Akka != address.Akka)];

    /// <summary>
    /// The number of the cluster in the rows of its members. It is not always that of the row by which this node found its contact: the process of that row
    /// may be dead, and its successor at the same address may have formed another cluster.
    /// </summary>
    private long? ClusterOfMembers(DirectoryView view)
    {
        var members = cluster.State.Members.Select(member => AddressOf(member.UniqueAddress)).ToHashSet();
        return view.Others.Where(node => members.Contains(node.Address)).Max(node => node.ClusterId);
    }

    /// <summary>
    /// The address of a dead member may belong to a node of another installation, which lets this one in. The dead member's row is marked, so that no node asks
    /// there again. The row of a living member is not: perhaps only from here its address leads to another node.
    /// </summary>
    private void LeaveForeignCluster(DirectoryView view)
    {
        var self = Self;
        _ = directory.RemoveAsync(thisNode.Id, [.. view.Others.Where(node => node.Address.Akka == contact && node.HeartbeatAge >= thisNode.NodeTimeout).Select(node => node.Address)], CancellationToken.None)
            .ContinueWith(_ => self.Tell(ForeignCluster.Instance), TaskScheduler.Default);
    }

    /// <summary>The row of a predecessor with this address falls silent within the node timeout. One that does not is of another node.</summary>
    private void WarnOfSharedAddress(DirectoryView view)
    {
        if (isAddressShared || time.GetElapsedTime(answersSince) < 2 * thisNode.NodeTimeout || view.Contacts(thisNode.NodeTimeout).Count == 0)
            return;
        isAddressShared = true;
        log.LogWarning(
            "{Node} cannot join a cluster because another node uses the same address, {Address}. Set Cluster:Remoting:Host or Cluster:Remoting:PublicHost", thisNode.Id, address.Akka);
    }

    private void OnJoinTimeout(string asked)
    {
        if (isJoined || contact != asked)
            return;
        log.LogWarning("{Contact} did not accept {Node} into the cluster within {Limit}", asked, thisNode.Id, JoinLimit);
        contact = null;
        Query();
    }

    private void OnMember(ClusterEvent.IMemberEvent change)
    {
        var member = change.Member;
        if (!member.UniqueAddress.Equals(cluster.SelfUniqueAddress))
            return;

        switch (change)
        {
            // Only a node that is up lets others in for certain, so a node that is weakly up is still joining.
            case ClusterEvent.MemberJoined or ClusterEvent.MemberWeaklyUp:
                OnJoined();
                break;
            case ClusterEvent.MemberUp:
                isUp = true;
                OnJoined();
                MoveTo(NodeState.Up);
                break;
            case ClusterEvent.MemberLeft or ClusterEvent.MemberExited:
                MoveTo(NodeState.Leaving);
                break;
            case ClusterEvent.MemberDowned or ClusterEvent.MemberRemoved { PreviousStatus: MemberStatus.Down }:
                End("it was marked as down");
                break;
        }
    }

    /// <summary>During a shutdown the removal is expected, so it is not an error.</summary>
    private void OnRemoved()
    {
        if (shutdown.ShutdownReason is null)
            End("it was marked as down");
    }

    private void OnJoined()
    {
        if (isJoined)
            return;
        isJoined = true;
        waitsSince = time.GetTimestamp();
        Timers.Cancel(nameof(JoinTimeout));
        Query();
    }

    /// <summary>The state never moves back, because a late "up" must not replace a "leaving".</summary>
    private void MoveTo(NodeState next)
    {
        if (next <= state)
            return;
        state = next;
        Query();
    }

    private void End(string reason)
    {
        if (isEnded || IsLeaving)
            return;
        isEnded = true;
        exit.End(reason);
        // The members that still receive messages from this node learn at once that it ends, and the cluster extension stops at once.
        cluster.Down(cluster.SelfAddress);
        // Skips the earlier phases, because this node has no shards to hand over and no cluster to leave.
        _ = shutdown.Run(CoordinatedShutdown.ClusterDowningReason.Instance, CoordinatedShutdown.PhaseClusterShutdown);
    }

    private async Task<Akka.Done> WriteLastHeartbeatAsync()
    {
        // For example, Akka.Remote ends the actor system when its own connection to another node fails in the TLS handshake.
        if (shutdown.ShutdownReason is not (CoordinatedShutdown.ClrExitReason or CoordinatedShutdown.ActorSystemTerminateReason or CoordinatedShutdown.ClusterDowningReason))
            exit.End($"its actor system terminated unexpectedly: {shutdown.ShutdownReason?.GetType().Name}");
        using var limit = new CancellationTokenSource(LastHeartbeatLimit, time);
        try
        {
            await directory.HeartbeatAsync(HeartbeatOf(NodeState.Gone), null, Never, limit.Token).WaitAsync(limit.Token);
        }
        catch (Exception fault)
        {
            log.LogInformation("This node did not leave the cluster gracefully, so the other nodes will wait for the node timeout: {Reason}", fault.Message);
        }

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

    /// <param name="AskedAt">The time of the query on this node's wall clock.</param>
    /// <param name="RoundTrip">The duration of the query, measured with the monotonic clock.</param>
    private sealed record Answered(DirectoryView View, DateTimeOffset AskedAt, TimeSpan RoundTrip);

    private sealed record JoinTimeout(string Contact);
}
