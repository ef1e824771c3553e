using System.Globalization;

namespace Approvals.Cli.Running.Ci;

/// <summary>Notices that a CI job was cancelled, although the runner signaled only the step's shell.</summary>
/// <remarks>
/// A shell that gets SIGINT continues to wait for its command, and does not pass the signal on. Linux shows that the shell woke up. A shell
/// that waits for the same children has no other reason to do so.
/// </remarks>
internal sealed class CiJobWatch : IAsyncDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);

    private readonly Lock gate = new();
    private readonly bool watchesShell = OperatingSystem.IsLinux() && ParentProcess.IsShell();
    private readonly Action cancelled;
    private readonly Timer timer;
    private (string Children, long WakeUps)? last;

    public CiJobWatch(Action cancelled)
    {
        this.cancelled = cancelled;
        Check();
        timer = new Timer(_ => Check(), null, Interval, Interval);
    }

    /// <summary>Calls back if the job was cancelled since the previous check.</summary>
    public void Check()
    {
        if (ParentProcess.HasExited || (watchesShell && HasShellWokenUp()))
            cancelled();
    }

    public ValueTask DisposeAsync() => timer.DisposeAsync();

    private bool HasShellWokenUp()
    {
        lock (gate)
        {
            if (ReadWait() is not { } wait)
                return false;
            var hasWokenUp = last is { } earlier && earlier.Children == wait.Children && wait.WakeUps > earlier.WakeUps;
            last = wait;
            return hasWokenUp;
        }
    }

    /// <returns>Null unless the shell is waiting for a child.</returns>
    private static (string Children, long WakeUps)? ReadWait()
    {
        const string WakeUps = "voluntary_ctxt_switches:";
        var folder = $"/proc/{ParentProcess.Id}/task/{ParentProcess.Id}";
        try
        {
            var children = File.ReadAllText($"{folder}/children");
            var isWaiting = File.ReadAllText($"{folder}/wchan") == "do_wait";
            var count = File.ReadLines($"{folder}/status").FirstOrDefault(line => line.StartsWith(WakeUps, StringComparison.Ordinal));
            return isWaiting && count is not null && children == File.ReadAllText($"{folder}/children")
                ? (children, long.Parse(count[WakeUps.Length..], CultureInfo.InvariantCulture))
                : null;
        }
        catch (Exception hidden) when (hidden is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}
