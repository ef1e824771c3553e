namespace Approvals.Cluster.Tests.History;

/// <summary>Identifies one version of a named policy.</summary>
internal sealed record PolicyVersion(string Name, int Version)
{
    public override string ToString() => $"version {Version} of policy {Name}";
}
