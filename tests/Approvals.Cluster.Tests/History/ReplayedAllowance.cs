namespace Approvals.Cluster.Tests.History;

/// <summary>The allowance that the votes of an approval granted.</summary>
internal sealed record ReplayedAllowance(int Uses, DateTimeOffset Until)
{
    public int Used { get; init; }

    public bool IsEnded { get; init; }
}
