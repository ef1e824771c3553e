using System.Diagnostics;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Cluster;

/// <summary>
/// Stops the host without draining and without handing over shards, because other nodes already own them. Waiting clients are answered. The process
/// is killed after <see cref="Limit"/>, even if something has not ended by then.
/// </summary>
public sealed class ProcessExit : INodeExit
{
    /// <summary>Less than the 3 s within which a removed node has to end.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(2.5);

    /// <summary>systemd, Kubernetes and <c>./cluster</c> treat this exit code as a failure, and start the node again.</summary>
    public const int ExitCode = 70;

    private readonly IHostApplicationLifetime lifetime;
    private readonly ILogger<ProcessExit> log;
    private readonly Action kill;
    private int isEnding;

    public ProcessExit(IHostApplicationLifetime lifetime, ILogger<ProcessExit> log)
        // Kills the process, because an orderly exit would wait for handlers. Nothing is lost: whatever was acknowledged is in the database.
        : this(lifetime, log, () => Process.GetCurrentProcess().Kill())
    {
    }

    internal ProcessExit(IHostApplicationLifetime lifetime, ILogger<ProcessExit> log, Action kill) => (this.lifetime, this.log, this.kill) = (lifetime, log, kill);

    /// <summary>Whether the process has to end with <see cref="ExitCode"/>. We do not set <see cref="Environment.ExitCode"/>, because Akka overwrites it when a node is downed.</summary>
    public bool IsEnding => Volatile.Read(ref isEnding) != 0;

    public void End(string reason)
    {
        if (Interlocked.Exchange(ref isEnding, 1) != 0)
            return;
        log.LogWarning("This node is stopping and must be restarted: {Reason}", reason);
        // Uses a thread of its own, because a node whose thread pool is blocked is often removed by the others.
        new Thread(KillAfterLimit) { IsBackground = true, Name = "End of this node" }.Start();
        ThreadPool.UnsafeQueueUserWorkItem(static host => host.StopApplication(), lifetime, preferLocal: false);
    }

    private void KillAfterLimit()
    {
        using var never = new ManualResetEventSlim();
        never.Wait(Limit);
        kill();
    }
}
