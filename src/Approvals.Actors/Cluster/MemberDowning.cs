using Akka.Actor;
using Akka.Cluster;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Logging;
using AkkaCluster = Akka.Cluster.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Removes members that this node can no longer reach from the cluster. Every node decides for itself, and the database puts the decisions in an
/// order: a node that was removed cannot remove others. So whatever connections fail, the last node whose decision was accepted goes on, and a node
/// that notices a failure too late removes nobody.
/// </summary>
/// <remarks>
/// Akka's split-brain resolver ends all nodes of a partition, because in other systems two partitions must never both go on. Here they may, because
/// the journal accepts only one next event. So a node that reaches the database and was not removed need not end.
/// </remarks>
public sealed class MemberDowning : ReceiveActor, IWithTimers
{
    /// <summary>The same members must be unreachable for this long before they are removed. A longer time would delay every takeover.</summary>
    public static readonly TimeSpan StableAfter = TimeSpan.FromSeconds(1);

    /// <summary>
    /// A node that reaches fewer members than it has lost, or that is not up yet, waits this much longer. The majority then decides first, so that as
    /// few nodes as possible have to restart.
    /// </summary>
    public static readonly TimeSpan MinorityDelay = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(200);

    private readonly Node thisNode;
    private readonly IClusterDirectory directory;
    private readonly TimeProvider time;
    private readonly ILogger<MemberDowning> log;
    private readonly AkkaCluster cluster = AkkaCluster.Get(Context.System);
    private HashSet<UniqueAddress> unreachable = [];
    private long unreachableSince;
    private bool isAsking;

    public MemberDowning(Node thisNode, IClusterDirectory directory, TimeProvider time, ILogger<MemberDowning> log)
    {
        (this.thisNode, this.directory, this.time, this.log) = (thisNode, directory, time, log);
        Receive<Tick>(_ => CheckMembers());
        Receive<Decided>(OnDecided);
        Receive<Status.Failure>(failure =>
        {
            // Without the database no member can be removed, and none needs to be. The next tick tries again.
            isAsking = false;
            log.LogDebug("Cannot remove members from the cluster right now: {Reason}", failure.Cause.Message);
        });
    }

    public ITimerScheduler Timers { get; set; } = null!;

    protected override void PreStart() => Timers.StartPeriodicTimer(nameof(Tick), Tick.Instance, Interval, Interval);

    private void CheckMembers()
    {
        var members = cluster.State.Members.Where(member => member.Status is not (MemberStatus.Down or MemberStatus.Exiting)).ToList();
        var now = members.Where(IsUnreachable).Select(member => member.UniqueAddress).ToHashSet();
        if (!now.SetEquals(unreachable))
            (unreachable, unreachableSince) = (now, time.GetTimestamp());
        if (isAsking || unreachable.Count == 0 || members.Find(IsSelf) is not { } self)
            return;
        var isToWait = self.Status != MemberStatus.Up || IsMinority(members);
        if (time.GetElapsedTime(unreachableSince) < StableAfter + (isToWait ? MinorityDelay : TimeSpan.Zero))
            return;
        isAsking = true;
        var asked = unreachable;
        _ = directory.RemoveAsync(thisNode.Id, [.. asked.Select(ClusterDiscovery.AddressOf)], CancellationToken.None)
            .PipeTo(Self, success: view => new Decided(asked, view));
    }

    private void OnDecided(Decided decided)
    {
        isAsking = false;
        // This node was removed itself, and ends after its next heartbeat.
        if (decided.View.Self is not { IsRemoved: false })
            return;
        // Skips members that have already left, because a new process may use the same address.
        foreach (var member in decided.Members.Where(member => cluster.State.Members.Any(known => known.UniqueAddress.Equals(member))))
        {
            log.LogWarning("Removing {Member} from the cluster because {Node} is not receiving its heartbeats", member.Address, thisNode.Id);
            cluster.Down(member.Address);
        }
    }

    private bool IsSelf(Member member) => member.UniqueAddress.Equals(cluster.SelfUniqueAddress);

    /// <summary>
    /// Other nodes may report a member as unreachable that this node reaches: only their own connection is broken, or they reported it before they
    /// died. In a large cluster a node monitors only some members, and relies on the reports of others for the rest.
    /// </summary>
    private bool IsUnreachable(Member member) => !IsSelf(member) && cluster.State.Unreachable.Contains(member)
        && (!cluster.FailureDetector.IsMonitoring(member.Address) || !cluster.FailureDetector.IsAvailable(member.Address));

    /// <summary>Of two equal halves, the one without the lowest address counts as the minority.</summary>
    private bool IsMinority(List<Member> members) =>
        (members.Count - 2 * unreachable.Count) switch
        {
            0 => unreachable.Contains(members.MinBy(member => member.Address, Member.AddressOrdering)!.UniqueAddress),
            var more => more < 0,
        };

    private sealed class Tick
    {
        public static readonly Tick Instance = new();
    }

    private sealed record Decided(IReadOnlyCollection<UniqueAddress> Members, DirectoryView View);
}
