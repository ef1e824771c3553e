using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;
using Approvals.Application.Cluster;
using AkkaCluster = Akka.Cluster.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Keeps <see cref="ClusterMembers"/> up to date: from the events of Akka's cluster and remoting, and by checking regularly whether
/// each member still responds. A member behind a silent partition closes no connection, and Akka calls it unreachable only after a
/// pause that also covers a peak of load.
/// </summary>
internal sealed class MemberWatch : ReceiveActor, IWithTimers
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    /// <summary>A member is asked after more checks than this without a response. Akka's heartbeats usually arrive sooner.</summary>
    private const int HeartbeatChecks = 2;

    /// <summary>A member is silent after more checks than this without a response, so it has a second to answer.</summary>
    private const int MostUnanswered = 6;

    private readonly AkkaCluster cluster = AkkaCluster.Get(Context.System);
    private readonly ClusterMembers members;
    private Dictionary<string, int> unanswered = [];

    // Another actor keeps cluster.State, and can be behind the state that this one was sent.
    private HashSet<Address> addresses = [];

    public MemberWatch(ClusterMembers members)
    {
        this.members = members;
        Receive<ClusterEvent.IClusterDomainEvent>(_ => cluster.SendCurrentClusterState(Self));
        Receive<ClusterEvent.CurrentClusterState>(OnState);
        Receive<DisassociatedEvent>(lost => OnConnectionLost(lost.RemoteAddress));
        Receive<AssociationErrorEvent>(failed => OnConnectionLost(failed.RemoteAddress));
        Receive<QuarantinedEvent>(quarantined => OnConnectionLost(quarantined.Address));
        Receive<Tick>(_ => AskMembers());
        Receive<ActorIdentity>(answer => unanswered.Remove((string)answer.MessageId));
        Receive<PublishingFailureDetector.HeartbeatReceived>(heartbeat => unanswered.Remove(heartbeat.Address));
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart()
    {
        cluster.Subscribe(Self, ClusterEvent.SubscriptionInitialStateMode.InitialStateAsSnapshot, typeof(ClusterEvent.IMemberEvent), typeof(ClusterEvent.IReachabilityEvent));
        foreach (var connection in new[] { typeof(DisassociatedEvent), typeof(AssociationErrorEvent), typeof(QuarantinedEvent) })
            Context.System.EventStream.Subscribe(Self, connection);
        Context.System.EventStream.Subscribe(Self, typeof(PublishingFailureDetector.HeartbeatReceived));
        Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval);
    }

    protected override void PostStop() => cluster.Unsubscribe(Self);

    private void OnState(ClusterEvent.CurrentClusterState state)
    {
        addresses = [.. state.Members.Select(member => member.Address)];
        members.Set(
            cluster.SelfUniqueAddress,
            state.Members.ToDictionary(member => member.UniqueAddress, member => member.Status),
            state.Unreachable.Select(member => member.UniqueAddress).ToHashSet());
        members.Leader = AddressOf(state.Members.FirstOrDefault(member => member.Address == state.Leader));
        // The coordinator is a cluster singleton. Akka runs it on the oldest member, and hands it over when that member exits.
        var candidates = state.Members.Where(member => member.Status is MemberStatus.Up or MemberStatus.Leaving).ToList();
        members.ShardCoordinator = AddressOf(candidates.Find(member => !candidates.Exists(other => other.IsOlderThan(member))));
    }

    private static NodeAddress? AddressOf(Member? member) =>
        member is null ? null : new NodeAddress(member.Address.ToString(), member.UniqueAddress.Uid);

    /// <summary>Ignores connections to processes that are not members, because these host no shards.</summary>
    private void OnConnectionLost(Address other)
    {
        if (addresses.Contains(other))
            members.Changed();
    }

    private void AskMembers()
    {
        var others = addresses.Where(address => address != cluster.SelfAddress).ToList();
        unanswered = others.ToDictionary(address => address.ToString(), address => unanswered.GetValueOrDefault(address.ToString()) + 1);
        if (unanswered.Values.Any(questions => questions > MostUnanswered))
            members.Changed();
        // Every actor answers this by itself, so a node of any version does.
        foreach (var address in others.Where(address => unanswered[address.ToString()] > HeartbeatChecks))
            Context.ActorSelection(new RootActorPath(address) / "user").Tell(new Identify(address.ToString()));
    }

    private sealed class Tick
    {
        public static readonly Tick Instance = new();
    }
}
