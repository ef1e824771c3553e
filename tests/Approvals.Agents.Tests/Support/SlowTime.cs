using Approvals.Testing;

namespace Approvals.Agents.Tests.Support;

/// <summary>Stretches the tool's time limits, so that a busy or paused machine does not reach them. The date and time of day are the real ones.</summary>
internal sealed class SlowTime : TimeProvider
{
    public override long GetTimestamp() => base.GetTimestamp() / TestTimeLimits.Factor;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        new SlowTimer(base.CreateTimer(callback, state, Stretch(dueTime), Stretch(period)));

    private static TimeSpan Stretch(TimeSpan time) => time == Timeout.InfiniteTimeSpan ? time : time * TestTimeLimits.Factor;

    private sealed class SlowTimer(ITimer timer) : ITimer
    {
        public bool Change(TimeSpan dueTime, TimeSpan period) => timer.Change(Stretch(dueTime), Stretch(period));

        public void Dispose() => timer.Dispose();

        public ValueTask DisposeAsync() => timer.DisposeAsync();
    }
}
