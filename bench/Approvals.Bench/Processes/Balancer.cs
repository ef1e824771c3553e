using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text;
using Approvals.Testing;

namespace Approvals.Bench.Processes;

/// <summary>HAProxy in front of the nodes, with one port for each routing of the requests.</summary>
internal sealed class Balancer : IAsyncDisposable
{
    private const string Head = """
        defaults
          mode http
          timeout connect 2s
          timeout client 10m
          timeout server 10m
          http-reuse always

        """;

    private readonly Process process;

    private Balancer(Process process, IReadOnlyDictionary<string, IPEndPoint> addresses)
    {
        this.process = process;
        Addresses = addresses;
    }

    /// <summary>The rules of the shipped configuration that send each call to the node that hosts its approval.</summary>
    public static string ByShard { get; } = ReadShardRules();

    public IReadOnlyDictionary<string, IPEndPoint> Addresses { get; }

    public int Id => process.Id;

    /// <param name="routings">By name: the balance settings in the syntax of HAProxy, and the nodes.</param>
    public static async Task<Balancer> StartAsync(string folder, IReadOnlyDictionary<string, (string Spread, IReadOnlyList<IPEndPoint> Nodes)> routings, CancellationToken cancellationToken)
    {
        var text = new StringBuilder(Head);
        var addresses = new Dictionary<string, IPEndPoint>(StringComparer.Ordinal);
        foreach (var (name, routing) in routings)
        {
            addresses[name] = new IPEndPoint(IPAddress.Loopback, Ports.Free());
            text.Append(CultureInfo.InvariantCulture, $"listen {name}\n  bind {addresses[name]}\n  {routing.Spread}\n");
            foreach (var (node, k) in routing.Nodes.Select((node, k) => (node, k)))
                text.Append(CultureInfo.InvariantCulture, $"  server node{k} {node}\n");
        }

        var file = Path.Combine(folder, "haproxy.cfg");
        await File.WriteAllTextAsync(file, text.ToString(), cancellationToken);
        var start = new ProcessStartInfo("/usr/sbin/haproxy") { UseShellExecute = false, WorkingDirectory = folder };
        foreach (var argument in new[] { "-db", "-f", file })
            start.ArgumentList.Add(argument);
        return new Balancer(Process.Start(start) ?? throw new InvalidOperationException("HAProxy did not start."), addresses);
    }

    public async ValueTask DisposeAsync()
    {
        if (!process.HasExited)
        {
            process.Kill();
            await process.WaitForExitAsync();
        }

        process.Dispose();
    }

    private static string ReadShardRules()
    {
        using var shipped = new StreamReader(typeof(Balancer).Assembly.GetManifestResourceStream("servers.tls.cfg")!);
        return string.Join('\n', shipped.ReadToEnd().Split('\n').Where(line => line.StartsWith("  stick", StringComparison.Ordinal)).Prepend("balance roundrobin"));
    }
}
