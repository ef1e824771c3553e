using System.Diagnostics;
using System.Runtime.InteropServices;
using System.Threading.Channels;

namespace Approvals.Cli.Running;

/// <summary>A command that shares the CLI's standard streams and process group, and gets each of the CLI's signals once.</summary>
/// <param name="input">The bytes that replace standard input; null to share it.</param>
internal sealed class ChildProcess(ProcessStartInfo start, byte[]? input) : IDisposable
{
    private readonly Channel<PosixSignal> received = Channel.CreateUnbounded<PosixSignal>();
    private readonly GroupSignalDetector detector = new();

    private Descendants? descendants;
    private volatile bool isSignalled;

    /// <summary>The last signal that only the command's own process has received.</summary>
    private int? forwarded;

    /// <summary>If true, a command that a signal stops has not ended until the processes that it started have.</summary>
    public bool StopsDescendants { get; init; }

    /// <summary>Takes a signal that the CLI has received.</summary>
    public void Receive(PosixSignal signal)
    {
        isSignalled = true;
        received.Writer.TryWrite(signal);
    }

    /// <returns>The exit code, or 128 + N if signal N terminated the command.</returns>
    /// <exception cref="System.ComponentModel.Win32Exception">The command cannot be started.</exception>
    public async Task<int> RunAsync()
    {
        Signals.LetChildrenReceiveBrokenPipe();
        start.RedirectStandardInput = input is not null;
        using var process = Process.Start(start)!;
        if (input is not null)
            _ = WriteInputAsync(process, input);
        using var exited = new CancellationTokenSource();
        descendants = StopsDescendants ? new Descendants(process) : null;
        var watching = descendants?.WatchAsync(exited.Token) ?? Task.CompletedTask;
        var forwarding = ForwardAsync(process, exited.Token);
        await process.WaitForExitAsync(CancellationToken.None);
        await exited.CancelAsync();
        await Task.WhenAll(forwarding, watching).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (descendants is not null && process.ExitCode != 0)
        {
            // A signal to the process group can reach the command first.
            await Task.Delay(Signals.SettlingTime, CancellationToken.None);
            if (isSignalled)
                await descendants.StopAsync(forwarded);
        }

        return process.ExitCode;
    }

    public void Dispose() => detector.Dispose();

    private async Task ForwardAsync(Process process, CancellationToken cancellationToken)
    {
        // A signal that arrived before the process existed has not reached it, even if it was sent to the group.
        for (var isEarly = received.Reader.Count > 0; await received.Reader.WaitToReadAsync(cancellationToken); isEarly = false)
        {
            await Task.Delay(Signals.SettlingTime, cancellationToken);
            var sentToGroup = await detector.TakeSignalAsync(cancellationToken);
            var signals = new List<PosixSignal>();
            while (received.Reader.TryRead(out var next))
                signals.Add(next);
            foreach (var signal in signals.Distinct())
                Forward(process, signal, isEarly ? null : sentToGroup);
        }
    }

    private void Forward(Process process, PosixSignal signal, int? sentToGroup)
    {
        if (process.HasExited)
            return;
        if (OperatingSystem.IsWindows())
        {
            // Every process of a console gets Ctrl-C, and Windows has no other signals to send.
            if (signal != PosixSignal.SIGINT)
                process.Kill(StopsDescendants);
            return;
        }

        var number = Signals.NumberOf(signal);
        descendants?.Refresh();
        if (number == sentToGroup && Signals.IsInOwnGroup(process.Id))
            return;
        forwarded = number;
        Signals.Send(process.Id, number);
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
