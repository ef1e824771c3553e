using System.Diagnostics;
using System.Globalization;
using System.Reflection;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// Prometheus with the delivered alert rules. An hour of the rules takes three minutes here: the interval between two reads of the metrics and every duration
/// in the rules are divided by the same number, so a rule still sees as many values as in operation.
/// </summary>
internal sealed partial class Prometheus : IAsyncDisposable
{
    private const int Speed = 20;

    /// <summary>The interval in operation; see deploy/prometheus/prometheus.yml.</summary>
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    private static readonly string Rules = typeof(Prometheus).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == "AlertRules").Value!;

    private readonly string directory = Directory.CreateTempSubdirectory("approvals-prometheus-").FullName;
    private readonly Process process;
    private readonly HttpClient client;

    private readonly ITestOutputHelper output;

    private Prometheus(IEnumerable<int> ports, ITestOutputHelper output)
    {
        this.output = output;
        File.WriteAllText(Path.Combine(directory, "rules.yml"), Faster(File.ReadAllText(Rules)));
        File.WriteAllText(Path.Combine(directory, "prometheus.yml"), $$"""
            global: { scrape_interval: {{Faster(Interval)}}, scrape_timeout: {{Faster(Interval)}}, evaluation_interval: {{Faster(Interval)}} }
            rule_files: [rules.yml]
            scrape_configs:
              - job_name: approvals
                static_configs: [{ targets: [{{string.Join(", ", ports.Select(port => $"\"127.0.0.1:{port}\""))}}] }]
            """);
        var port = Ports.Free();
        client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };
        ProcessReaper.EnsureStarted();
        process = Process.Start(new ProcessStartInfo("/usr/bin/prometheus",
            ["--config.file=prometheus.yml", "--storage.tsdb.path=data", $"--web.listen-address=127.0.0.1:{port}", "--log.level=error"])
        {
            WorkingDirectory = directory,
            UseShellExecute = false,
        })!;
    }

    public static async Task<Prometheus> StartAsync(IEnumerable<int> ports, ITestOutputHelper output)
    {
        var prometheus = new Prometheus(ports, output);
        await Eventually.Async(prometheus.IsReadyAsync, because: "Prometheus did not become ready");
        return prometheus;
    }

    /// <summary>The names of the alerts that fire now.</summary>
    public async Task<IReadOnlySet<string>> FiringAsync()
    {
        var answer = JsonElement.Parse(await client.GetStringAsync("/api/v1/alerts"));
        return answer.GetProperty("data").GetProperty("alerts").EnumerateArray()
            .Where(alert => alert.GetProperty("state").GetString() == "firing").Select(alert => alert.GetProperty("labels").GetProperty("alertname").GetString()!).ToHashSet(StringComparer.Ordinal);
    }

    public Task RaisesAsync(string alert) => WaitAsync(alert, isFiring: true);

    public Task EndsAsync(string alert) => WaitAsync(alert, isFiring: false);

    /// <summary>Waits until the metrics of a node, which has just started, were read.</summary>
    public async Task ReadsAsync(int port)
    {
        var query = Uri.EscapeDataString($"up{{instance=\"127.0.0.1:{port}\"}} == 1");
        await Eventually.Async(
            async () => JsonElement.Parse(await client.GetStringAsync("/api/v1/query?query=" + query)).GetProperty("data").GetProperty("result").GetArrayLength() == 1,
            because: "Prometheus does not read the metrics of the node");
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        client.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    private async Task WaitAsync(string alert, bool isFiring)
    {
        var what = isFiring ? "is raised" : "has ended";
        var since = Stopwatch.GetTimestamp();
        await Eventually.Async(async () => (await FiringAsync()).Contains(alert) == isFiring, TimeSpan.FromMinutes(2), $"it is not so that {alert} {what}");
        output.WriteLine($"{alert} {what} after {Stopwatch.GetElapsedTime(since).TotalSeconds:0.0} s");
    }

    private async Task<bool> IsReadyAsync()
    {
        try
        {
            using var answer = await client.GetAsync("/-/ready");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }

    private static string Faster(string rules) => DurationInRule().Replace(rules, match => Faster(match.Groups["unit"].Value switch
    {
        "s" => TimeSpan.FromSeconds(Number(match)),
        "m" => TimeSpan.FromMinutes(Number(match)),
        "d" => TimeSpan.FromDays(Number(match)),
        _ => throw new NotSupportedException($"The rules have a duration in another unit: {match.Value}"),
    }));

    private static string Faster(TimeSpan duration) => string.Create(CultureInfo.InvariantCulture, $"{(long)(duration / Speed).TotalMilliseconds}ms");

    private static int Number(Match match) => int.Parse(match.Groups["number"].Value, CultureInfo.InvariantCulture);

    /// <summary>How long a condition has to hold, the window of a function, and an offset.</summary>
    [GeneratedRegex(@"(?<=for: |\[|offset )(?<number>\d+)(?<unit>[a-z]+)\b", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex DurationInRule();
}
