using System.Collections.Concurrent;

namespace Approvals.Host.Tests.Support;

/// <summary>Timers that fire only when a test releases them. A test can end short retry delays and leave longer time limits running.</summary>
internal sealed class HeldTimers : TimeProvider
{
    private readonly ConcurrentDictionary<HeldTimer, TimeSpan> timers = new();

    public IEnumerable<TimeSpan> Delays => timers.Values;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new HeldTimer(this, () => callback(state));
        timers[timer] = dueTime;
        return timer;
    }

    public void Release(TimeSpan upTo)
    {
        foreach (var (timer, delay) in timers.ToArray())
        {
            if (delay <= upTo && timers.TryRemove(timer, out _))
                timer.Fire();
        }
    }

    private sealed class HeldTimer(HeldTimers owner, Action fire) : ITimer
    {
        public void Fire() => fire();

        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose() => owner.timers.TryRemove(this, out _);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
