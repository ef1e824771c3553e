using System.Globalization;

namespace Approvals.Testing;

/// <summary>A distribution of measured durations.</summary>
public sealed class Latencies(IEnumerable<TimeSpan> samples)
{
    private readonly TimeSpan[] sorted = [.. samples.Order()];

    /// <summary>Prints the distribution for <c>bench/latency.py</c>, which has a target for each name.</summary>
    /// <remarks>The full name of the calling test contains "latency", so that <c>./test --release Latency</c> selects it.</remarks>
    /// <exception cref="InvalidOperationException">There are no samples.</exception>
    public void Print(string name, Action<string> writeLine)
    {
        if (sorted.Length == 0)
            throw new InvalidOperationException("Nothing was measured.");
        writeLine($"Latency of {name}: {this}");
    }

    public override string ToString() => sorted.Length == 0
        ? "0 samples"
        : $"{sorted.Length} samples, p50 {Text(50)}, p90 {Text(90)}, p95 {Text(95)}, p99 {Text(99)}, max {Text(100)}";

    /// <summary>The smallest sample that at least <paramref name="percent"/> percent of the samples do not exceed.</summary>
    private TimeSpan Percentile(int percent) => sorted[((percent * sorted.Length) + 99) / 100 - 1];

    private string Text(int percent) => string.Create(CultureInfo.InvariantCulture, $"{Percentile(percent).TotalMilliseconds:0.0} ms");
}
