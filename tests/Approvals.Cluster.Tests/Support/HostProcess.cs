using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Reflection;
using System.Text;
using System.Text.Json;
using Approvals.Client.Transport;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// A real host process on loopback that can be killed, paused and started again with the same data. A node that was removed from the cluster ends its
/// process and must be started again. This class can do that, in the same way as <c>./cluster</c> and systemd.
/// </summary>
internal sealed class HostProcess : IAsyncDisposable
{
    /// <summary>After the exit codes 0 and 1 the process is not started again, because a new start would end in the same way.</summary>
    private const int LastFinal = 1;

    /// <summary>The node logs this text before it ends itself, in a line that also contains the reason.</summary>
    private const string EndingText = "This node is stopping and must be restarted";

    private const int MostOutput = 4_000_000;

    private static readonly TimeSpan BeforeRestart = TimeSpan.FromSeconds(1);

    /// <summary>The assembly that <c>./test</c> has published, or else the assembly of the normal build.</summary>
    public static readonly string CurrentAssembly = Environment.GetEnvironmentVariable("APPROVALS_HOST")
        ?? typeof(HostProcess).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(attribute => attribute.Key == "HostAssembly").Value!;

    private readonly Dictionary<string, string> settings;
    private readonly string workingDirectory;
    private readonly NetworkNode? network;
    private readonly bool isRestarted;
    private readonly StringBuilder output = new();
    private readonly ConcurrentQueue<string> endings = new();
    private readonly Lock gate = new();
    private Process? process;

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
        this.workingDirectory = workingDirectory;
        this.network = network;
        this.settings = new(settings, StringComparer.Ordinal);
        Port = Ports.Free();
        var connections = new SocketsHttpHandler { PooledConnectionLifetime = TimeSpan.FromMinutes(1), ConnectTimeout = TimeSpan.FromSeconds(2) };
        Client = new HttpClient(new ConnectionResetHandler(connections))
        {
            BaseAddress = new Uri($"http://{network?.Address ?? "127.0.0.1"}:{Port}"),
            Timeout = TimeSpan.FromSeconds(70),
        };
    }

    /// <summary>The server that the next start runs.</summary>
    public string Assembly { get; set; } = CurrentAssembly;

    /// <summary>A command that receives the server's command line as its arguments, and replaces itself with the server.</summary>
    public IReadOnlyList<string> Launcher { get; init; } = [];

    public int Port { get; }

    public HttpClient Client { get; }

    public int Id => process!.Id;

    public bool IsRunning => process is { HasExited: false };

    public int Starts => Volatile.Read(ref starts);

    /// <summary>How often the process died of a stack overflow. <see cref="Output"/> cannot tell, because it may keep only the end of such a long trace.</summary>
    public int StackOverflows => Volatile.Read(ref stackOverflows);

    /// <summary>The reasons for which the node ended itself.</summary>
    public IReadOnlyCollection<string> Endings => endings;

    /// <summary>The exit code with which the node last ended itself; null if it never did.</summary>
    public int? LastExitCode { get; private set; }

    /// <summary>The exit code and the last output after an unexpected end; otherwise null.</summary>
    public string? Crash { get; private set; }

    public string Output
    {
        get
        {
            lock (output)
                return output.ToString();
        }
    }

    /// <summary>Sets an environment variable for the next start.</summary>
    public void Set((string Key, string Value) setting) => settings[setting.Key] = setting.Value;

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
        var own = process!;
        Signal("STOP", own);
        if (!SpinWait.SpinUntil(() => own.HasExited || IsStopped(own), TimeSpan.FromSeconds(10)))
            throw new TimeoutException("The host did not stop.");
    }

    public void Resume() => Signal("CONT", process!);

    /// <summary>Waits until the service is ready, whoever started the process.</summary>
    public Task ReadyAsync() => Eventually.Async(
        async () =>
        {
            if (Crash is { } crash)
                throw new InvalidOperationException(crash);
            if (!isRestarted && process!.HasExited)
                throw new InvalidOperationException($"The host ended with {process.ExitCode}:\n{Output}");
            try
            {
                using var answer = await Client.GetAsync("/health/ready");
                return answer.StatusCode == HttpStatusCode.OK;
            }
            catch (Exception silent) when (silent is HttpRequestException or TaskCanceledException)
            {
                // The service does not listen yet.
                return false;
            }
        },
        TimeSpan.FromSeconds(90),
        "the host did not become ready");

    public async ValueTask DisposeAsync()
    {
        if (process is not null)
            await KillAsync();
        process?.Dispose();
        Client.Dispose();
    }

    private Process MarkUnwanted()
    {
        lock (gate)
        {
            isWanted = false;
            return process!;
        }
    }

    private void Launch()
    {
        ProcessReaper.EnsureStarted();
        string[] command = [.. network?.Prefix ?? [], .. Launcher, "dotnet", Assembly, "--urls", Client.BaseAddress!.ToString()];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            WorkingDirectory = workingDirectory,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        // There is no rate limit, because these tests need load. A test about the limits sets its own.
        start.Environment["RateLimits__PermitsPerMinute"] = "0";
        foreach (var (key, value) in settings)
            start.Environment[key] = value;
        endingReason = null;
        var started = Process.Start(start)!;
        process = started;
        Interlocked.Increment(ref starts);
        started.OutputDataReceived += KeepOutput;
        started.ErrorDataReceived += KeepOutput;
        started.BeginOutputReadLine();
        started.BeginErrorReadLine();
        if (isRestarted)
            _ = RestartAsync(started);
    }

    /// <summary>Waits for the end of a process, and starts the next one if no test has requested this end.</summary>
    private async Task RestartAsync(Process ended)
    {
        await ended.WaitForExitAsync();
        lock (gate)
        {
            if (!isWanted || process != ended)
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
            if (isWanted && process == ended)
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

    private void KeepOutput(object sender, DataReceivedEventArgs line)
    {
        if (line.Data is null)
            return;
        if (line.Data.StartsWith("Stack overflow.", StringComparison.Ordinal))
            Interlocked.Increment(ref stackOverflows);
        if (line.Data.Contains(EndingText, StringComparison.Ordinal))
            endingReason = JsonElement.Parse(line.Data).GetProperty("Properties").GetProperty("Reason").GetString();
        lock (output)
        {
            output.AppendLine(line.Data);
            // The oldest half of a very long output is removed, because tests need only the last lines of a long output.
            if (output.Length > MostOutput)
                output.Remove(0, MostOutput / 2);
        }
    }
}
