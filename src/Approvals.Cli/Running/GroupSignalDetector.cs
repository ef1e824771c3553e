using System.ComponentModel;
using System.Diagnostics;
using Approvals.Cli.Arguments;

namespace Approvals.Cli.Running;

/// <summary>Finds out whether a signal was sent to the CLI's whole process group, as a terminal's Ctrl-C is, or to the CLI alone.</summary>
/// <remarks>
/// A command must not get a signal twice: Terraform, for example, skips its cleanup on a second Ctrl-C. The runtime does not say who sent
/// a signal, so an idle <c>cat</c> waits in the same group. It is terminated by a signal to the group, and survives a signal to the CLI.
/// Without <c>cat</c>, every signal is treated as sent to the CLI alone.
/// </remarks>
internal sealed class GroupSignalDetector : IDisposable
{
    private const int SignalExitBase = 128;

    /// <summary>The longest wait for <c>cat</c>. If <c>cat</c> exited longer ago than this, another signal terminated it.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    private Process? cat = Start();

    /// <returns>The number of the signal that the group has just received; null if it has received none.</returns>
    public async Task<int?> TakeSignalAsync(CancellationToken cancellationToken)
    {
        if (cat is null)
            return null;
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        limit.CancelAfter(Patience);
        int? signal = null;
        try
        {
            if (await EchoesAsync(cat, limit.Token))
                return null;
            await cat.WaitForExitAsync(limit.Token);
            if (TimeProvider.System.GetUtcNow().UtcDateTime - cat.ExitTime.ToUniversalTime() < Patience)
                signal = cat.ExitCode - SignalExitBase;
        }
        catch (OperationCanceledException) when (!cancellationToken.IsCancellationRequested)
        {
            // The process is suspended, so it is replaced.
        }

        Stop();
        cat = Start();
        return signal;
    }

    public void Dispose() => Stop();

    private void Stop()
    {
        if (cat is null)
            return;
        cat.Kill();
        cat.StandardInput.BaseStream.Dispose();
        cat.StandardOutput.Dispose();
        cat.Dispose();
        cat = null;
    }

    /// <summary>A process with a pending fatal signal cannot answer, so the result does not depend on scheduling.</summary>
    private static async Task<bool> EchoesAsync(Process cat, CancellationToken cancellationToken)
    {
        var probe = "\n"u8.ToArray();
        try
        {
            await cat.StandardInput.BaseStream.WriteAsync(probe, cancellationToken);
            return await cat.StandardOutput.BaseStream.ReadAsync(probe, cancellationToken) > 0;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static Process? Start()
    {
        if (OperatingSystem.IsWindows())
            return null;
        try
        {
            var program = Executable.Find("cat", $"/bin:/usr/bin:{Environment.GetEnvironmentVariable("PATH") ?? "/bin"}");
            return Process.Start(new ProcessStartInfo(program, ["-u"])
            {
                UseShellExecute = false,
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            });
        }
        catch (Exception missing) when (missing is UsageException or Win32Exception)
        {
            return null;
        }
    }
}
