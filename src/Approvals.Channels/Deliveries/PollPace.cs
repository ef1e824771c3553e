namespace Approvals.Channels.Deliveries;

/// <summary>Doubles the polling interval of a node that has nothing to deliver, because these polls are its most frequent query.</summary>
internal sealed class PollPace(TimeSpan usual, TimeProvider time)
{
    public static readonly TimeSpan IdleAfter = TimeSpan.FromSeconds(30);

    /// <summary>A longer interval would save nothing, because other loops wake the node every second.</summary>
    private static readonly TimeSpan LongestDoubled = TimeSpan.FromSeconds(1);

    private long workedAt = time.GetTimestamp();

    public TimeSpan Interval => time.GetElapsedTime(workedAt) >= IdleAfter && 2 * usual <= LongestDoubled ? 2 * usual : usual;

    public void RecordWork() => workedAt = time.GetTimestamp();
}
