namespace Approvals.Cli.Service;

/// <summary>The result of a whole policy replay.</summary>
/// <param name="Changes">The number of differences of each kind, including those that <paramref name="Items"/> omits.</param>
/// <param name="Items">The listed differences, most dangerous first.</param>
internal sealed record ReplayReport(
    string Policy, long Examined, long Skipped, IReadOnlyDictionary<string, long> Changes, IReadOnlyList<ReplayDifference> Items)
{
    /// <summary>The fields that differ from the policy in force.</summary>
    public IReadOnlyList<string> ChangedFields { get; init; } = [];

    /// <summary>The changed fields that the replay does not fully simulate.</summary>
    public IReadOnlyList<string> NotSimulated { get; init; } = [];
}
