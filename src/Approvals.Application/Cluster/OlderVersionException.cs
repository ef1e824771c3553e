namespace Approvals.Application.Cluster;

/// <summary>Nothing was done, because a node of an older version would misread it. During an upgrade this ends with the last of these nodes.</summary>
public sealed class OlderVersionException() : Exception("A node in the cluster is running an older version that cannot enforce this request. No changes were made. Retry after the upgrade is complete.");
