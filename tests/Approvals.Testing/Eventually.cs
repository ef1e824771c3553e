using System.Diagnostics;

namespace Approvals.Testing;

/// <summary>
/// Polls a condition until it is true. The pause between two polls is a tenth of the time that has passed, but at least 5 ms and at most 100 ms,
/// because a poll can be a request to a service that needs the processor to become ready. A pause that lasts much longer than asked for does not count
/// towards the deadline, because then the machine stood still, and the service with it.
/// </summary>
public static class Eventually
{
    /// <summary>Only keeps a broken test from hanging.</summary>
    public static readonly TimeSpan DefaultDeadline = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan ShortestPause = TimeSpan.FromMilliseconds(5);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan Stall = TimeSpan.FromMilliseconds(250);

    /// <param name="deadline">The longest time to wait; by default 60 seconds.</param>
    /// <exception cref="TimeoutException">The condition was still false after the deadline.</exception>
    public static async Task Async(Func<Task<bool>> condition, TimeSpan? deadline = null, string because = "the condition did not come true")
    {
        var watch = Stopwatch.StartNew();
        var stalled = TimeSpan.Zero;
        using var timer = new PeriodicTimer(ShortestPause);
        // By the start of a poll, because a slow one may return what was true long before its end.
        for (var polledAt = TimeSpan.Zero; !await condition(); polledAt = watch.Elapsed)
        {
            if (polledAt - stalled > (deadline ?? DefaultDeadline))
                throw new TimeoutException($"After {watch.Elapsed.TotalSeconds:0.0} s: {because}.");
            var pause = watch.Elapsed / 10;
            timer.Period = pause < ShortestPause ? ShortestPause : pause > LongestPause ? LongestPause : pause;
            var before = watch.Elapsed;
            await timer.WaitForNextTickAsync();
            var late = watch.Elapsed - before - timer.Period;
            if (late > Stall)
                stalled += late;
        }
    }

    /// <summary>Polls a synchronous condition until it is true.</summary>
    /// <exception cref="TimeoutException">The condition was still false after the deadline.</exception>
    public static Task Async(Func<bool> condition, TimeSpan? deadline = null, string because = "the condition did not come true") =>
        Async(() => Task.FromResult(condition()), deadline, because);
}
