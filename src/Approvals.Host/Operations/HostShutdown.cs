using Approvals.Actors.Cluster;
using Approvals.Application.Lifecycle;
using Approvals.Host.Configuration;
using Microsoft.AspNetCore.Hosting.Server;

namespace Approvals.Host.Operations;

/// <summary>The steps of this host in an orderly stop, before its shards are handed over.</summary>
public sealed class HostShutdown(DrainState drain, ClusterOptions cluster, IServer server, IHostApplicationLifetime lifetime, TimeProvider time) : INodeShutdown, IDisposable
{
    private readonly CancellationTokenSource limit = new();
    private Task finished = Task.CompletedTask;

    public TimeSpan DrainDelay => cluster.DrainDelay;

    public async Task DrainAsync()
    {
        drain.Begin();
        // A host that was stopped from within does not listen any more, so it does not wait for load balancers.
        await Task.Delay(cluster.DrainDelay, time, lifetime.ApplicationStopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        drain.End();
    }

    public Task StopListeningAsync()
    {
        limit.CancelAfter(OperationsSetup.ShutdownTimeout);
        // The server stops listening at once. This task ends with the last request.
        finished = server.StopAsync(limit.Token);
        return Task.CompletedTask;
    }

    public Task FinishRequestsAsync() => finished;

    public void Dispose() => limit.Dispose();
}
