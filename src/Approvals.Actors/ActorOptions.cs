using Approvals.Application;

namespace Approvals.Actors;

/// <summary>Limits of the actor runtime. They protect memory and latency; safety does not depend on them.</summary>
/// <param name="timeLimits">For tests: scales the default timeouts.</param>
public sealed class ActorOptions(TimeLimits timeLimits)
{
    public const string MeterName = "Approvals.Actors";

    public ActorOptions()
        : this(TimeLimits.Standard)
    {
    }

    public TimeLimits TimeLimits { get; } = timeLimits;

    /// <summary>An entity that is unused for this long is passivated. Its approval stays in the database.</summary>
    public TimeSpan IdleAfter { get; set; } = TimeSpan.FromSeconds(120);

    /// <summary>
    /// The same for an entity that was started for an approval that is decided or does not exist. Short, because hardly anything follows such a command.
    /// </summary>
    public TimeSpan TerminalIdleAfter { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>When more entities than this are active, the least recently used are passivated early.</summary>
    public int MaxActive { get; set; } = 10_000;

    /// <summary>Maximum number of commands that wait for one entity.</summary>
    public int MailboxCapacity { get; set; } = 1_000;

    /// <summary>
    /// After this many rejected writes in a row the command fails, because then this is no normal conflict, or the other writers do not stop.
    /// </summary>
    public int MaxRejections { get; set; } = 5;

    /// <summary>Maximum number of commands in progress on this node. Further commands are refused at once.</summary>
    public int MaxInFlight { get; set; } = 8_000;

    /// <summary>
    /// While the cluster is unsettled, a command that its shard has not answered in this time also goes to a stand-in on this node.
    /// </summary>
    public TimeSpan StandInAfter { get; set; } = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// A stand-in without a command for this long stops. Not shorter than <see cref="ScanInterval"/>, because until the next scan only the
    /// stand-in knows the timers that it has committed.
    /// </summary>
    public TimeSpan StandInIdleAfter { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>Maximum number of stand-ins on this node. A command that needs one more waits for its shard.</summary>
    public int MaxStandIns { get; set; } = 5_000;

    /// <summary>
    /// How long the gateway waits for an answer. Longer than <see cref="AppendTimeout"/>, because the entity's own answer says more precisely what went
    /// wrong.
    /// </summary>
    public TimeSpan AskTimeout { get; set; } = timeLimits.Scale(TimeSpan.FromSeconds(15));

    /// <summary>
    /// How long an append may take. Longer than the limits of the storage, because its errors are more precise. All acknowledgements of a node pass
    /// through one queue, so an append that never ended would hold all of them back.
    /// </summary>
    public TimeSpan AppendTimeout { get; set; } = timeLimits.Scale(TimeSpan.FromSeconds(12));

    /// <summary>Maximum pause between two scans for due timers of passive approvals.</summary>
    public TimeSpan ScanInterval { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>A scan reads the timers that fall due within this time. Longer than <see cref="ScanInterval"/>, because the next scan takes a moment.</summary>
    public TimeSpan ScanHorizon { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>A timer that has been due for this long is run by any node, if no live node hosts its shard.</summary>
    public TimeSpan OverdueAfter { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>Maximum pause between two scans for timers that all others have missed.</summary>
    public TimeSpan OverdueScanInterval { get; set; } = TimeSpan.FromMinutes(1);

    /// <summary>Maximum number of timers that one scan reads.</summary>
    public int ScanLimit { get; set; } = 5_000;

    /// <summary>Maximum number of approvals whose due timers run at once, so that a thousand deadlines in one second leave room for votes.</summary>
    public int MaxConcurrentTimers { get; set; } = 24;

    /// <summary>
    /// How often this node reads the newest events, and the versions of approvals with subscribers, in case a signal from another node was lost.
    /// </summary>
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromSeconds(1);

    /// <summary>How often this node reads the new in-app notifications of recipients with subscribers, in case a signal was lost.</summary>
    public TimeSpan NotificationPollInterval { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>Minimum pause between two reads of the newest events. Signals that arrive meanwhile share the next read.</summary>
    public TimeSpan EventReadPause { get; set; } = TimeSpan.FromMilliseconds(20);

    /// <summary>Minimum pause between two messages to the other nodes. Commits that happen meanwhile share the next message.</summary>
    public TimeSpan PublishPause { get; set; } = TimeSpan.FromMilliseconds(10);
}
