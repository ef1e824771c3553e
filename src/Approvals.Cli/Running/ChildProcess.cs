using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Threading.Channels;
using Approvals.Client.Workflows;

namespace Approvals.Cli.Running;

/// <summary>A command that shares the CLI's standard streams and process group, and gets each of the CLI's signals once.</summary>
/// <remarks>After a signal, the command has not ended until the processes that it started have.</remarks>
/// <param name="input">The bytes that replace standard input; null to share it.</param>
internal sealed class ChildProcess(ProcessStartInfo start, byte[]? input) : IDisposable
{
    private const string MarkerVariable = "APPROVALS_ID";

    private static readonly TimeSpan WatchInterval = TimeSpan.FromSeconds(1);

    private readonly Channel<PosixSignal> received = Channel.CreateUnbounded<PosixSignal>();
    private readonly GroupSignalDetector detector = new();
    private readonly LastWarning lastWarning = new();

    /// <summary>True if a signal has reached the command before it ended.</summary>
    public bool WasInterrupted { get; private set; }

    /// <summary>Takes a signal that the CLI has received.</summary>
    public void Receive(PosixSignal signal)
    {
        lastWarning.Note(signal);
        received.Writer.TryWrite(signal);
    }

    /// <returns>The exit code, or 128 + N if signal N terminated the command.</returns>
    /// <exception cref="System.ComponentModel.Win32Exception">The command cannot be started.</exception>
    public async Task<int> RunAsync()
    {
        Signals.LetChildrenReceiveBrokenPipe();
        start.RedirectStandardInput = input is not null;
        using var process = Process.Start(start)!;
        // A signal that arrived before the process existed has not reached it, even if it was sent to the group.
        var isEarly = received.Reader.Count > 0;
        if (input is not null)
            _ = WriteInputAsync(process, input);
        var tree = new ProcessTree(process, start.Environment.TryGetValue(MarkerVariable, out var id) ? $"{MarkerVariable}={id}" : null);
        using var exited = new CancellationTokenSource();
        using var timer = new PeriodicTimer(WatchInterval);
        var watching = WatchAsync(tree, timer);
        var forwarding = ForwardAsync(tree, isEarly, exited.Token);
        await process.WaitForExitAsync(CancellationToken.None);
        // A cancellation would end the watch with an exception, which costs milliseconds in every run.
        timer.Dispose();
        await exited.CancelAsync();
        await Task.WhenAll(forwarding, watching).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // A signal to the process group can end the command before the CLI has handled the same signal.
        if (!tree.IsSignalled && await detector.TakeSignalAsync(CancellationToken.None) is { } signal)
            tree.Forward(signal, hasReachedGroup: true);
        WasInterrupted = tree.IsSignalled;
        if (WasInterrupted)
            await tree.StopAsync(lastWarning.Received);
        return process.ExitCode;
    }

    public void Dispose() => detector.Dispose();

    private static async Task WatchAsync(ProcessTree tree, PeriodicTimer timer)
    {
        while (await timer.WaitForNextTickAsync(CancellationToken.None))
            tree.Remember();
    }

    private async Task ForwardAsync(ProcessTree tree, bool isEarly, CancellationToken cancellationToken)
    {
        for (; await received.Reader.WaitToReadAsync(cancellationToken); isEarly = false)
        {
            await Task.Delay(Signals.SettlingTime, CancellationToken.None);
            var sentToGroup = await detector.TakeSignalAsync(CancellationToken.None);
            var signals = new List<int>();
            while (received.Reader.TryRead(out var next))
                signals.Add(Signals.NumberOf(next));
            // An enclosing CLI passes its own signal to this CLI, and sends SIGINT to all other processes.
            if (sentToGroup is { } other && !signals.Contains(other))
                signals = [other];
            foreach (var signal in signals.Distinct())
                tree.Forward(signal, hasReachedGroup: signal == sentToGroup && !isEarly);
        }
    }

    private static async Task WriteInputAsync(Process process, byte[] input)
    {
        try
        {
            await using var stream = process.StandardInput.BaseStream;
            await stream.WriteAsync(input, CancellationToken.None);
        }
        catch (IOException)
        {
            // The command has exited without reading all of its input.
        }
    }
}
