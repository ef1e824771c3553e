using Approvals.Application.Cluster;
using Microsoft.Extensions.Logging;

namespace Approvals.Actors.Cluster;

/// <summary>The services that <see cref="ClusterDiscovery"/> uses.</summary>
public sealed record DiscoveryServices
{
    public required Node Self { get; init; }

    public required IClusterDirectory Directory { get; init; }

    public required NodeLifecycle Lifecycle { get; init; }

    public required Func<NodeLoad> Load { get; init; }

    public required INodeExit Exit { get; init; }

    public required TimeProvider Time { get; init; }

    public required ILogger<ClusterDiscovery> Log { get; init; }
}
