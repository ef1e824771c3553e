using Approvals.Application.Journal;

namespace Approvals.Application.Stranding;

/// <summary>Records a paused process, or a clock that jumps ahead, as a time in which no vote could be stored.</summary>
public sealed class PauseDetector : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan ShortestPause = TimeSpan.FromSeconds(10);

    private readonly Lock gate = new();
    private readonly DatabaseOutage outage;
    private readonly TimeProvider time;
    private readonly ITimer timer;
    private DateTimeOffset lastCheck;

    public PauseDetector(DatabaseOutage outage, TimeProvider time)
    {
        this.outage = outage;
        this.time = time;
        lastCheck = time.GetUtcNow();
        timer = time.CreateTimer(_ => Check(), state: null, Interval, Interval);
    }

    /// <summary>After a pause, an overdue deadline can be processed before the timer fires, so it calls this itself.</summary>
    public void Check()
    {
        lock (gate)
        {
            var now = time.GetUtcNow();
            if (now - lastCheck >= ShortestPause)
                outage.RecordFailure();
            lastCheck = now;
        }
    }

    public void Dispose() => timer.Dispose();
}
