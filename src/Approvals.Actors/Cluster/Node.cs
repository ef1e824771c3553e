using System.Security.Cryptography;
using Approvals.Application.Cluster;

namespace Approvals.Actors.Cluster;

/// <summary>This process as a node of the cluster, and its heartbeat settings.</summary>
public sealed class Node : ILocalNode
{
    public static TimeSpan DefaultUpLimit => ClusterDiscovery.UpLimit;

    /// <summary>Unique for each start of the process, because a restarted node is a new member.</summary>
    public string Id { get; init; } = $"{Environment.MachineName.ToLowerInvariant()}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}";

    public required string Version { get; init; }

    /// <summary>When the service started. Its process may be much older, because a script that builds the service first becomes it.</summary>
    public DateTimeOffset StartedAt { get; init; } = TimeProvider.System.GetUtcNow();

    /// <summary>The address at which people and load balancers reach the node; null while it does not listen.</summary>
    public string? Address { get; set; }

    public TimeSpan HeartbeatInterval { get; init; } = TimeSpan.FromSeconds(1);

    /// <summary>A node without a heartbeat for this long counts as gone.</summary>
    public TimeSpan NodeTimeout { get; init; } = TimeSpan.FromSeconds(5);

    /// <summary>The row of a node without a heartbeat for this long is deleted.</summary>
    public TimeSpan ForgetAfter { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>The node ends when it did not become a full member within this time.</summary>
    public TimeSpan UpLimit { get; init; } = DefaultUpLimit;
}
