using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.Support;

/// <summary>
/// A running clock that a test can move forward, for a whole service whose background work must continue. On SQLite it is also the database's clock.
/// </summary>
internal sealed class MovableTime : TimeProvider
{
    private readonly ConcurrentDictionary<MovableTimer, byte> timers = new();
    private long offsetTicks;

    /// <summary>How far this clock is ahead of the system clock.</summary>
    public TimeSpan Offset => TimeSpan.FromTicks(Interlocked.Read(ref offsetTicks));

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Offset;

    public override long GetTimestamp() => (System.GetElapsedTime(0) + Offset).Ticks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new MovableTimer(this, callback, state);
        timers[timer] = 0;
        timer.Change(dueTime, period);
        return timer;
    }

    public void Register(IServiceCollection services) => services.AddSingleton<TimeProvider>(this);

    /// <summary>Moves the clock. Timers that become due fire on other threads.</summary>
    public void Advance(TimeSpan by)
    {
        Interlocked.Add(ref offsetTicks, by.Ticks);
        foreach (var timer in timers.Keys)
            timer.Reschedule();
    }

    private sealed class MovableTimer : ITimer
    {
        private readonly Lock gate = new();
        private readonly MovableTime clock;
        private readonly ITimer inner;
        private long? dueAt;
        private TimeSpan interval;

        public MovableTimer(MovableTime clock, TimerCallback callback, object? state)
        {
            this.clock = clock;
            inner = System.CreateTimer(_ => Fire(callback, state), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            lock (gate)
            {
                (dueAt, interval) = (dueTime == Timeout.InfiniteTimeSpan ? null : clock.GetTimestamp() + dueTime.Ticks, period);
                return Reschedule();
            }
        }

        public bool Reschedule()
        {
            lock (gate)
                return inner.Change(dueAt is { } due ? TimeSpan.FromTicks(Math.Max(0, due - clock.GetTimestamp())) : Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        }

        public void Dispose()
        {
            clock.timers.TryRemove(this, out _);
            inner.Dispose();
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }

        private void Fire(TimerCallback callback, object? state)
        {
            lock (gate)
            {
                // A move of the clock can schedule a timer again just as it fires.
                if (dueAt is null)
                    return;
                Change(interval > TimeSpan.Zero ? interval : Timeout.InfiniteTimeSpan, interval);
            }

            callback(state);
        }
    }
}
