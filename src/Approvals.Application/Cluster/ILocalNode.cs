namespace Approvals.Application.Cluster;

/// <summary>This process as a node of the cluster.</summary>
public interface ILocalNode
{
    string Id { get; }

    /// <summary>A node without a heartbeat for this long is considered gone.</summary>
    TimeSpan NodeTimeout { get; }
}
