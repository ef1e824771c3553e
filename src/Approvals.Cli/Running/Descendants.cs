using System.Diagnostics;
using Approvals.Client.Workflows;

namespace Approvals.Cli.Running;

/// <summary>Remembers a command's processes, because nothing connects them to it after it has exited.</summary>
internal sealed class Descendants(Process command)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private volatile List<int> known = [];

    /// <summary>A signal to the process group can end the command before the CLI learns of it, so the list is kept up to date.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(cancellationToken))
            Refresh();
    }

    public void Refresh()
    {
        var tree = ProcessTree.Of(command);
        if (tree.Count > 0 && !command.HasExited)
            known = tree;
    }

    /// <param name="signal">Null if the processes have already received a signal.</param>
    public Task StopAsync(int? signal) => ProcessTree.StopAsync(known, signal);
}
