using System.Collections.Concurrent;
using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Approvals.Cluster.Tests.Fuzzing;
using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Latency;

/// <summary>An attack that goes on until it is disposed.</summary>
internal abstract class Flood : IAsyncDisposable
{
    private readonly CancellationTokenSource stop = new();
    private Task running = Task.CompletedTask;

    public static IReadOnlyDictionary<string, Func<int, Flood>> Kinds { get; } = new Dictionary<string, Func<int, Flood>>(StringComparer.Ordinal)
    {
        ["500 connections that send their headers slowly"] = port => new HeldConnections(port, 500, isSilent: false),
        ["10,000 idle connections"] = port => new HeldConnections(port, 10_000, isSilent: true),
        ["200 oversized headers a second"] = port => new RequestFlood(port, 200, [431, 0], OversizedHeader()),
        ["100 compressed bodies of 250 MB a second"] = port => new RequestFlood(port, 100, [415], CompressedBomb()),
        ["500 sign-ins a second"] = port => new RequestFlood(port, 500, [429], SignIn()),
    };

    /// <summary>Completes when the attack is fully under way.</summary>
    public async Task StartAsync()
    {
        await PrepareAsync();
        running = Task.Run(() => RunAsync(stop.Token));
    }

    /// <summary>Fails when the service did not see this attack, or did not refuse it.</summary>
    public abstract void ShouldHaveHappened();

    public virtual async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await running;
        stop.Dispose();
    }

    protected virtual Task PrepareAsync() => Task.CompletedTask;

    protected abstract Task RunAsync(CancellationToken stopping);

    /// <summary>Runs the action at this interval until the attack ends.</summary>
    protected static async Task RepeatAsync(TimeSpan interval, Func<Task> action, CancellationToken stopping)
    {
        using var tick = new PeriodicTimer(interval);
        try
        {
            while (await tick.WaitForNextTickAsync(stopping))
                await action();
        }
        catch (OperationCanceledException)
        {
            // The attack has ended.
        }
    }

    private static byte[] OversizedHeader() => Encoding.ASCII.GetBytes($"GET / HTTP/1.1\r\nHost: localhost\r\nX-Long: {new string('a', 40_000)}\r\n\r\n");

    private static byte[] CompressedBomb()
    {
        using var body = new MemoryStream();
        using (var gzip = new GZipStream(body, CompressionLevel.SmallestSize, leaveOpen: true))
        {
            for (var megabytes = 0; megabytes < 250; megabytes++)
                gzip.Write(new byte[1_000_000]);
        }

        var head = $"POST /api/approvals HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer {Person.Of("mallory@example.com", "requester").Token}\r\n"
            + $"Content-Type: application/json\r\nContent-Encoding: gzip\r\nContent-Length: {body.Length}\r\n\r\n";
        return [.. Encoding.ASCII.GetBytes(head), .. body.ToArray()];
    }

    private static byte[] SignIn() => "GET /sign-in/callback?code=guessed&state=guessed HTTP/1.1\r\nHost: localhost\r\n\r\n"u8.ToArray();
}

/// <summary>Connections that are held open. They send nothing, or a line of a header each second that never ends.</summary>
internal sealed class HeldConnections(int port, int count, bool isSilent) : Flood
{
    /// <summary>So many open files are left for everything else in this process and in the service.</summary>
    private const int OtherFiles = 1_000;

    private readonly List<Socket> sockets = [];

    public override void ShouldHaveHappened() => sockets.Count(socket => socket.Connected).ShouldBe(Math.Min(count, MostFiles() - OtherFiles), "they are served until they are too slow");

    public override async ValueTask DisposeAsync()
    {
        await base.DisposeAsync();
        foreach (var socket in sockets)
            socket.Dispose();
    }

    protected override async Task PrepareAsync()
    {
        for (var i = Math.Min(count, MostFiles() - OtherFiles); i > 0; i--)
        {
            // Closed with a reset, because the system would otherwise keep the port for a minute.
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { LingerState = new LingerOption(enable: true, seconds: 0) };
            sockets.Add(socket);
            await socket.ConnectAsync(IPAddress.Loopback, port);
            if (!isSilent)
                await socket.SendAsync("GET / HTTP/1.1\r\nHost: localhost\r\n"u8.ToArray());
        }
    }

    protected override Task RunAsync(CancellationToken stopping) => isSilent ? Task.CompletedTask : RepeatAsync(TimeSpan.FromSeconds(1), SendLinesAsync, stopping);

    private async Task SendLinesAsync()
    {
        foreach (var socket in sockets)
            await socket.SendAsync("X-More: a\r\n"u8.ToArray());
    }

    /// <summary>The most files that a process of this user may open. .NET raises its limit to that.</summary>
    private static int MostFiles()
    {
        var limit = File.ReadLines("/proc/self/limits").Single(line => line.StartsWith("Max open files", StringComparison.Ordinal)).Split(' ', StringSplitOptions.RemoveEmptyEntries)[4];
        return int.TryParse(limit, NumberStyles.None, CultureInfo.InvariantCulture, out var files) ? files : int.MaxValue;
    }
}

/// <summary>
/// The same request at a fixed rate over a few connections. The rate is limited, because the attacker uses the processors of the service here.
/// </summary>
/// <param name="expected">The statuses with which the service refuses these requests; 0: it closed the connection.</param>
internal sealed class RequestFlood(int port, int perSecond, int[] expected, byte[] request) : Flood
{
    private const int Connections = 10;

    private readonly ConcurrentDictionary<int, int> answers = new();

    public override void ShouldHaveHappened()
    {
        answers.Keys.ShouldNotContain(status => status >= 500);
        var refused = expected.Sum(status => answers.GetValueOrDefault(status));
        refused.ShouldBeGreaterThan(perSecond / 4, string.Join(", ", answers));
    }

    protected override Task RunAsync(CancellationToken stopping) => Task.WhenAll(Enumerable.Range(0, Connections).Select(async _ =>
    {
        using var connection = new RawHttp(port);
        await RepeatAsync(TimeSpan.FromSeconds((double)Connections / perSecond), async () =>
        {
            var answer = await connection.SendAsync(request, mayWait: false);
            answers.AddOrUpdate(answer.Status, 1, (_, count) => count + 1);
        }, stopping);
    }));
}
