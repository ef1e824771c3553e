using System.Globalization;

namespace Approvals.Testing;

/// <summary>A distribution of measured durations, for the soak tier.</summary>
public sealed class Latencies(IEnumerable<TimeSpan> samples)
{
    private readonly TimeSpan[] sorted = [.. samples.Order()];

    /// <summary>The smallest sample that at least <paramref name="percent"/> percent of the samples do not exceed.</summary>
    /// <exception cref="InvalidOperationException">There are no samples.</exception>
    public TimeSpan Percentile(int percent) => sorted.Length == 0
        ? throw new InvalidOperationException("Nothing was measured.")
        : sorted[((percent * sorted.Length) + 99) / 100 - 1];

    /// <summary>Prints the distribution and checks one percentile.</summary>
    /// <exception cref="TimeoutException">The percentile is not below the limit.</exception>
    public void ShouldBeBelow(TimeSpan limit, int percentile, string name, Action<string> writeLine)
    {
        var line = string.Create(CultureInfo.InvariantCulture, $"{name}: {this} (p{percentile} must be below {limit.TotalMilliseconds} ms)");
        writeLine(line);
        if (Percentile(percentile) >= limit)
            throw new TimeoutException(line);
    }

    public override string ToString() => sorted.Length == 0
        ? "0 samples"
        : $"{sorted.Length} samples, p50 {Text(50)}, p95 {Text(95)}, p99 {Text(99)}, max {Text(100)}";

    private string Text(int percent) => string.Create(CultureInfo.InvariantCulture, $"{Percentile(percent).TotalMilliseconds:0.0} ms");
}
