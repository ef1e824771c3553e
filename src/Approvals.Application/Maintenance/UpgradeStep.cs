namespace Approvals.Application.Maintenance;

/// <param name="IsRebuild">True if the step runs after the node is ready, without blocking writes.</param>
/// <param name="GrowsWith">The tables whose size determines how long the step takes.</param>
public sealed record UpgradeStep(string Name, bool IsRebuild, IReadOnlyList<string> GrowsWith)
{
    /// <summary>True if the step runs in batches that block no writes. The node is ready only after the last batch.</summary>
    public bool IsResumable { get; init; }
}
