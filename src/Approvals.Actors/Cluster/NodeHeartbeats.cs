using Akka.Actor;
using Approvals.Application.Cluster;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Writes this node's row in the cluster directory, and reads all rows with the same query. Only one query runs at a time, so that an old
/// answer never follows a new one.
/// </summary>
/// <param name="owner">
/// The actor that calls this class. It receives <see cref="Answered"/> or <see cref="Status.Failure"/> for each query, and passes it back.
/// </param>
internal sealed class NodeHeartbeats(
    Node thisNode, NodeAddress address, IClusterDirectory directory, CurrentLoad load, IActorRef owner, TimeProvider time, ILogger log)
    : IDisposable
{
    /// <summary>The last heartbeat of a stopping node may take this long, so that it does not delay the stop.</summary>
    private static readonly TimeSpan LastHeartbeatLimit = TimeSpan.FromSeconds(2);

    /// <summary>A query that runs this long suggests that the database hangs, well before other calls time out.</summary>
    private static readonly TimeSpan OverdueAfter = TimeSpan.FromSeconds(1.5);

    private static readonly TimeSpan Never = TimeSpan.FromDays(3650);

    private readonly ClockOffset offset = new(log);
    private readonly SpareThreads spareThreads = new();
    private NodeState state = NodeState.Joining;
    private QueryState query = QueryState.Idle;
    private long answersSince = time.GetTimestamp();
    private long queryStarted;
    private bool isRegistered;
    private bool hasFailed;

    private enum QueryState
    {
        Idle,
        Running,

        /// <summary>A heartbeat was requested while a query was running.</summary>
        RunningWithNextDue,

        /// <summary>The owner is handling an answer, and a heartbeat follows unless the owner starts another query.</summary>
        NextDue,
    }

    /// <summary>The cluster of which this node is a member; null until the node has joined and knows which cluster admitted it.</summary>
    public long? ClusterId { get; set; }

    public bool IsLeaving => state >= NodeState.Leaving;

    /// <summary>How long the database has answered without a stall. A member's silence is meaningful only within this time.</summary>
    public TimeSpan AnsweringFor => time.GetElapsedTime(answersSince);

    /// <summary>
    /// After a database stall, every member looks silent. Live members write a heartbeat within this time. With the default interval, it
    /// is shorter than <see cref="ClusterJoining.JoinLimit"/>, so a node asks only one silent member before it forms a cluster.
    /// </summary>
    public TimeSpan ResumeWithin { get; } = thisNode.HeartbeatInterval + TimeSpan.FromSeconds(1.5);

    /// <summary>After a database outage, live nodes look as old as dead ones, so no row is deleted until they have written.</summary>
    private TimeSpan ForgetAfter => AnsweringFor < Node.DefaultUpLimit ? Never : thisNode.ForgetAfter;

    private bool IsQueryRunning => query is QueryState.Running or QueryState.RunningWithNextDue;

    /// <summary>Sends the periodic heartbeat, and prepares for a hanging database if the previous query is overdue.</summary>
    public void OnTick()
    {
        if (IsQueryRunning && time.GetElapsedTime(queryStarted) > OverdueAfter)
            spareThreads.Reserve();
        Send();
    }

    /// <summary>Sends nothing. This time does not count as answering, because the database may be unavailable to all members.</summary>
    public void SkipTick() => answersSince = time.GetTimestamp();

    /// <summary>Sends a heartbeat immediately, or after the answer to the running query.</summary>
    public void Send()
    {
        if (IsQueryRunning)
            query = QueryState.RunningWithNextDue;
        else if (isRegistered)
            Start(() => directory.HeartbeatAsync(HeartbeatOf(state), ClusterId, ForgetAfter, CancellationToken.None));
        else
            Start(() => directory.RegisterAsync(HeartbeatOf(state), address, CancellationToken.None));
    }

    /// <summary>Reports a new state. The state never moves back, because a late "up" must not replace "leaving".</summary>
    public void MoveTo(NodeState next)
    {
        if (next <= state)
            return;
        state = next;
        Send();
    }

    /// <summary>Asks the directory to form a cluster, in place of a heartbeat that is due. Call it only while handling an answer.</summary>
    public void AskToForm() => Start(() => directory.FormAsync(thisNode.Id, thisNode.NodeTimeout, CancellationToken.None));

    /// <summary>Requests a heartbeat from <see cref="SendIfDue"/>. Call it only while handling an answer.</summary>
    public void MarkDue() => query = QueryState.NextDue;

    public void SendIfDue()
    {
        if (query == QueryState.NextDue)
            Send();
    }

    public void OnAnswered(Answered answer)
    {
        spareThreads.Release();
        offset.Measure(answer.AskedAt, answer.RoundTrip, answer.View.DatabaseTime);
        var isLate = answer.RoundTrip > thisNode.NodeTimeout / 2;
        if (!isRegistered || hasFailed || isLate)
            answersSince = time.GetTimestamp();
        isRegistered = true;
        hasFailed = false;
        query = query == QueryState.RunningWithNextDue ? QueryState.NextDue : QueryState.Idle;
    }

    /// <summary>Drops a heartbeat that is due, so that a failing database is not queried in a loop.</summary>
    public void OnFailed(Exception fault)
    {
        query = QueryState.Idle;
        answersSince = time.GetTimestamp();
        if (!hasFailed)
            log.LogWarning("Heartbeat failed (consecutive failures will not be logged): {Reason}", fault.Message);
        hasFailed = true;
    }

    /// <summary>True if the node has missed heartbeats that a database stall does not explain.</summary>
    public bool IsSilent(ClusterNode node) => AnsweringFor > ResumeWithin && node.HeartbeatAge > ResumeWithin;

    /// <summary>Marks this node as gone. It runs outside the owner, during the coordinated shutdown.</summary>
    public async Task SendLastAsync()
    {
        using var limit = new CancellationTokenSource(LastHeartbeatLimit, time);
        try
        {
            // The first heartbeat may still be on its way. If it created the row afterward, this node would seem to be running.
            if (!isRegistered)
                await directory.RegisterAsync(HeartbeatOf(NodeState.Gone), address, limit.Token).WaitAsync(limit.Token);
            await directory.HeartbeatAsync(HeartbeatOf(NodeState.Gone), null, Never, limit.Token).WaitAsync(limit.Token);
        }
        catch (Exception fault)
        {
            log.LogInformation(
                "This node did not leave the cluster gracefully, so the other nodes will wait for the node timeout: {Reason}",
                fault.Message);
        }
    }

    public void Dispose()
    {
        spareThreads.Release();
        offset.Dispose();
    }

    private void Start(Func<Task<DirectoryView>> call)
    {
        query = QueryState.Running;
        var askedAt = time.GetUtcNow();
        var started = time.GetTimestamp();
        queryStarted = started;
        _ = call().PipeTo(owner, success: view => new Answered(view, askedAt, time.GetElapsedTime(started)));
    }

    private Heartbeat HeartbeatOf(NodeState reported) => new()
    {
        Id = thisNode.Id,
        Address = thisNode.Address,
        State = reported,
        Version = thisNode.Version,
        ClockOffsetMs = offset.Milliseconds,
        Load = load.Read(),
    };

    /// <param name="AskedAt">The time of the query on this node's wall clock.</param>
    /// <param name="RoundTrip">The duration of the query, measured with the monotonic clock.</param>
    public sealed record Answered(DirectoryView View, DateTimeOffset AskedAt, TimeSpan RoundTrip);
}
