using System.Globalization;

namespace Approvals.Bench.Processes;

/// <summary>The Prometheus metrics of a host at one moment.</summary>
internal sealed class HostMetrics(string text)
{
    public static async Task<HostMetrics> ReadAsync(HostProcess host, CancellationToken cancellationToken)
    {
        using var http = new HttpClient();
        return new HostMetrics(await http.GetStringAsync(new Uri($"http://{host.Address}/metrics"), cancellationToken));
    }

    /// <summary>Adds up all series whose name starts with this prefix.</summary>
    public double Sum(string prefix) => text.Split('\n').Where(line => line.StartsWith(prefix, StringComparison.Ordinal))
        .Sum(line => double.Parse(line.Split(' ')[^1], CultureInfo.InvariantCulture));
}
