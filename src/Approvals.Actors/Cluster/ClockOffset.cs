using System.Diagnostics.Metrics;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Measures how far this node's wall clock is from the database's clock. The result corrects nothing, because only the database's clock decides about
/// deadlines. But logs and tokens use the wall clock, so the operator should know the difference.
/// </summary>
public sealed class ClockOffset : IDisposable
{
    /// <summary>A larger offset is logged once, until the clock is right again.</summary>
    public static readonly TimeSpan Tolerance = TimeSpan.FromSeconds(1);

    /// <summary>A slower answer is ignored, because it does not show precisely enough when the database read its clock.</summary>
    private static readonly TimeSpan LongestRoundTrip = TimeSpan.FromMilliseconds(500);

    private readonly Meter meter = new("Approvals.Cluster");
    private readonly ILogger log;
    private bool isWarned;

    public ClockOffset(ILogger log)
    {
        this.log = log;
        meter.CreateObservableGauge(
            "approvals.node.clock_offset", Measured, "ms", "Offset of this node's clock from the database clock. Positive when the node is ahead.");
    }

    /// <summary>Wall clock of this node minus clock of the database; null before the first measurement.</summary>
    public double? Milliseconds { get; private set; }

    /// <param name="before">The wall clock before the query.</param>
    /// <param name="roundTrip">The duration of the query, measured with the monotonic clock.</param>
    public void Measure(DateTimeOffset before, TimeSpan roundTrip, DateTimeOffset databaseTime)
    {
        if (roundTrip > LongestRoundTrip)
            return;
        var offset = Math.Round((before + roundTrip / 2 - databaseTime).TotalMilliseconds, 1);
        Milliseconds = offset;
        var isWrong = Math.Abs(offset) > Tolerance.TotalMilliseconds;
        if (isWrong && !isWarned)
            log.LogWarning("This node's clock differs from the database clock by {OffsetMs} ms. Deadlines are not affected, but log timestamps and token lifetimes are. Synchronize the clocks with NTP", offset);
        else if (!isWrong && isWarned)
            log.LogInformation("This node's clock is back in sync with the database clock (offset {OffsetMs} ms)", offset);
        isWarned = isWrong;
    }

    public void Dispose() => meter.Dispose();

    private IEnumerable<Measurement<double>> Measured() => Milliseconds is { } known ? [new(known)] : [];
}
