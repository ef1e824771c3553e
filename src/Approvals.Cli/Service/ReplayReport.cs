namespace Approvals.Cli.Service;

/// <summary>The result of a whole policy replay.</summary>
/// <param name="Changes">The number of differences of each kind, including those that <paramref name="Items"/> omits.</param>
/// <param name="Items">The listed differences, most dangerous first.</param>
internal sealed record ReplayReport(
    string Policy, long Examined, long Skipped, IReadOnlyDictionary<string, long> Changes, IReadOnlyList<ReplayDifference> Items)
{
    /// <summary>The policy fields that the replay does not compare.</summary>
    public IReadOnlyList<string> NotSimulated { get; init; } = [];
}
