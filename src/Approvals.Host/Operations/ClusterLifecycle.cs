using System.Reflection;
using Approvals.Actors.Cluster;
using Approvals.Application;
using Approvals.Host.Configuration;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace Approvals.Host.Operations;

/// <summary>Publishes the address of this node to the other nodes, and drains this node when an operator asks for it.</summary>
public sealed class ClusterLifecycle(
    Node self, NodeLifecycle lifecycle, INodeShutdown shutdown, ClusterOptions options, IServer server, IHostApplicationLifetime lifetime) : IHostedService
{
    public Task StartAsync(CancellationToken cancellationToken)
    {
        lifetime.ApplicationStarted.Register(() =>
            self.Address = options.AdvertisedAddress?.ToString() ?? server.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault());
        lifecycle.AskedToDrain.Register(() =>
        {
            lifecycle.Leave();
            _ = shutdown.DrainAsync();
        });
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public static Node NodeOf(ClusterOptions options, TimeLimits? timeLimits = null) => new()
    {
        Version = typeof(ClusterLifecycle).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion,
        HeartbeatInterval = options.HeartbeatInterval,
        NodeTimeout = options.NodeTimeout,
        UpLimit = (timeLimits ?? TimeLimits.Standard).Scale(Node.DefaultUpLimit),
    };
}
