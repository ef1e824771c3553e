using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using Approvals.Client.Transport;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// A <see cref="ServerProcess"/> as a node of a cluster, which can also be stopped and paused. A node that was removed from the cluster
/// exits. This class can start it again, as <c>./cluster</c> and systemd do.
/// </summary>
internal sealed class HostProcess : IAsyncDisposable
{
    /// <summary>After the exit codes 0 and 1 the process is not started again, because a new start would end in the same way.</summary>
    private const int LastFinal = 1;

    /// <summary>The node logs this text before it ends itself, in a line that also contains the reason.</summary>
    private const string EndingText = "This node is stopping and must be restarted";

    private static readonly TimeSpan BeforeRestart = TimeSpan.FromSeconds(1);

    private readonly ServerProcess server;
    private readonly NetworkNode? network;
    private readonly bool isRestarted;
    private readonly ConcurrentQueue<string> endings = new();
    private readonly Lock gate = new();

    /// <summary>False from the time when a test ends the process until the test starts it again.</summary>
    private bool isWanted;
    private int starts;
    private int stackOverflows;
    private string? endingReason;

    /// <param name="network">The network namespace of the process; null for the namespace of the tests.</param>
    /// <param name="isRestarted">True to start the process again when it ends itself.</param>
    public HostProcess(string workingDirectory, IReadOnlyDictionary<string, string> settings, NetworkNode? network = null, bool isRestarted = false)
    {
        this.isRestarted = isRestarted;
        this.network = network;
        // There is no rate limit, because these tests need load. A test about the limits sets its own.
        (string, string)[] all = [("RateLimits:PermitsPerMinute", "0"), .. settings.Select(setting => (setting.Key, setting.Value))];
        server = new ServerProcess(all, workingDirectory) { Address = network?.Address ?? "127.0.0.1", OnLine = Observe };
        var connections = new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(1), ConnectTimeout = TimeSpan.FromSeconds(2) };
        Client = new HttpClient(new ConnectionResetHandler(connections))
        {
            BaseAddress = new Uri(server.Url),
            Timeout = TimeSpan.FromSeconds(70),
        };
    }

    /// <summary>The server that the next start runs.</summary>
    public string Assembly { get; set; } = TestedPrograms.Server;

    /// <summary>A command that receives the server's command line as its arguments, and replaces itself with the server.</summary>
    public IReadOnlyList<string> Launcher { get; init; } = [];

    public int Port => server.Port;

    public HttpClient Client { get; }

    public int Id => server.Current!.Id;

    public bool IsRunning => server.Current is { HasExited: false };

    public int Starts => Volatile.Read(ref starts);

    /// <summary>How often the process died of a stack overflow. <see cref="Output"/> cannot tell, because it may keep only the end of such a long trace.</summary>
    public int StackOverflows => Volatile.Read(ref stackOverflows);

    /// <summary>The reasons for which the node ended itself.</summary>
    public IReadOnlyCollection<string> Endings => endings;

    /// <summary>The exit code with which the node last ended itself; null if it never did.</summary>
    public int? LastExitCode { get; private set; }

    /// <summary>The exit code and the last output after an unexpected end; otherwise null.</summary>
    public string? Crash { get; private set; }

    public string Output => server.Output;

    /// <summary>Sets an environment variable for the next start.</summary>
    public void Set((string Key, string Value) setting) => server.Set(setting.Key, setting.Value);

    /// <summary>Starts the process and waits until the service is ready.</summary>
    public Task StartAsync()
    {
        lock (gate)
        {
            isWanted = true;
            Launch();
        }

        return ReadyAsync();
    }

    /// <summary>Starts the process if a test has ended it, and waits until the service is ready.</summary>
    public Task EnsureStartedAsync() => isWanted ? ReadyAsync() : StartAsync();

    /// <summary>Kills the process (kill -9) and waits for its end. A process that has just ended itself is not started again either.</summary>
    public async Task KillAsync()
    {
        var own = MarkUnwanted();
        own.Kill();
        await own.WaitForExitAsync();
    }

    /// <summary>Stops the process with SIGTERM, and returns its exit code.</summary>
    public async Task<int> StopAsync()
    {
        var own = MarkUnwanted();
        Signal("TERM", own);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(60));
        await own.WaitForExitAsync(limit.Token);
        return own.ExitCode;
    }

    /// <summary>
    /// Pauses the process (SIGSTOP). Returns when every thread has stopped, because some threads run on for a moment and may still answer a request.
    /// </summary>
    public void Pause()
    {
        var own = server.Current!;
        Signal("STOP", own);
        if (!SpinWait.SpinUntil(() => own.HasExited || IsStopped(own), TimeSpan.FromSeconds(10)))
            throw new TimeoutException("The host did not stop.");
    }

    public void Resume() => Signal("CONT", server.Current!);

    /// <summary>Waits until the service is ready, whoever started the process.</summary>
    public Task ReadyAsync() => server.WaitUntilReadyAsync(() =>
    {
        if (Crash is { } crash)
            throw new InvalidOperationException(crash);
        if (!isRestarted)
            server.ThrowIfExited();
    });

    public async ValueTask DisposeAsync()
    {
        MarkUnwanted();
        await server.DisposeAsync();
        Client.Dispose();
    }

    private Process MarkUnwanted()
    {
        lock (gate)
        {
            isWanted = false;
            return server.Current!;
        }
    }

    private void Launch()
    {
        server.Command = [.. network?.Prefix ?? [], .. Launcher, "dotnet", Assembly];
        endingReason = null;
        var started = server.Launch();
        Interlocked.Increment(ref starts);
        if (isRestarted)
            _ = RestartAsync(started);
    }

    /// <summary>Waits for the end of a process, and starts the next one if no test has requested this end.</summary>
    private async Task RestartAsync(Process ended)
    {
        await ended.WaitForExitAsync();
        lock (gate)
        {
            if (!isWanted || server.Current != ended)
                return;
            if (ended.ExitCode <= LastFinal || endingReason is null)
            {
                Crash = $"The host ended by itself with {ended.ExitCode}; the last that it said:\n{string.Join('\n', Output.TrimEnd().Split('\n').TakeLast(10))}";
                return;
            }

            LastExitCode = ended.ExitCode;
            endings.Enqueue(endingReason);
        }

        using (var pause = new PeriodicTimer(BeforeRestart))
            await pause.WaitForNextTickAsync();
        lock (gate)
        {
            if (isWanted && server.Current == ended)
                Launch();
        }
    }

    /// <summary>
    /// True if every thread has the state T (stopped). In the file, the state follows the name of the thread, which is in brackets.
    /// </summary>
    private static bool IsStopped(Process process)
    {
        try
        {
            return Directory.GetDirectories($"/proc/{process.Id}/task")
                .Select(thread => File.ReadAllText(thread + "/stat"))
                .All(stat => stat[stat.LastIndexOf(')') + 2] is 'T');
        }
        catch (IOException)
        {
            // A thread ended between the two reads, so the process has not stopped yet.
            return false;
        }
    }

    private static void Signal(string name, Process to)
    {
        if (to.HasExited)
            return;
        using var kill = Process.Start("kill", ["-" + name, to.Id.ToString(System.Globalization.CultureInfo.InvariantCulture)]);
        kill.WaitForExit();
    }

    private void Observe(string line)
    {
        if (line.StartsWith("Stack overflow.", StringComparison.Ordinal))
            Interlocked.Increment(ref stackOverflows);
        if (line.Contains(EndingText, StringComparison.Ordinal))
            endingReason = JsonElement.Parse(line).GetProperty("Properties").GetProperty("Reason").GetString();
    }
}
