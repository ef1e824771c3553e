using System.Runtime.InteropServices;
using Approvals.Actors.Cluster;
using Approvals.Application.Lifecycle;

namespace Approvals.Host.Operations;

/// <summary>
/// Stops the node in order. At the first SIGTERM, SIGINT or SIGQUIT the node is not ready any more and serves on for the drain delay. Then it accepts
/// no connections, finishes its requests, and hands over its shards. A second signal ends the process at once.
/// </summary>
public sealed class DrainingLifetime(DrainState drain, NodeLifecycle lifecycle, INodeStop node, IHostApplicationLifetime lifetime, ILogger<DrainingLifetime> log) : IHostLifetime, IDisposable
{
    private readonly List<PosixSignalRegistration> registrations = [];
    private int signals;

    public Task WaitForStartAsync(CancellationToken cancellationToken)
    {
        foreach (var signal in (PosixSignal[])[PosixSignal.SIGTERM, PosixSignal.SIGINT, PosixSignal.SIGQUIT])
            registrations.Add(PosixSignalRegistration.Create(signal, OnSignal));
        // A host that is stopped from within is drained too.
        lifetime.ApplicationStopping.Register(() =>
        {
            lifecycle.Leave();
            drain.End();
        });
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public void Dispose() => registrations.ForEach(registration => registration.Dispose());

    /// <returns>False when the signal should have its default effect, which is to end the process.</returns>
    public bool Leave()
    {
        if (Interlocked.Increment(ref signals) > 1)
            return false;
        drain.Begin();
        log.LogInformation("This node is shutting down and no longer reports ready");
        _ = StopAsync();
        return true;
    }

    private void OnSignal(PosixSignalContext context) => context.Cancel = Leave();

    private async Task StopAsync()
    {
        // Before the host has started, there is nothing to stop in order.
        if (lifetime.ApplicationStarted.IsCancellationRequested)
            await node.RunAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // The end of the actor system stops the host too, but not when the actors had not all been started.
        lifetime.StopApplication();
    }
}
