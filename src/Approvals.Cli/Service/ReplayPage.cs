namespace Approvals.Cli.Service;

/// <summary>One batch of a policy replay.</summary>
/// <param name="NotSimulated">The changed fields that the replay does not fully simulate.</param>
/// <param name="ChangedFields">The fields that differ from the policy in force.</param>
internal sealed record ReplayPage(
    int Examined, int Skipped, IReadOnlyList<ReplayDifference> Items, string? NextCursor, IReadOnlyList<string> NotSimulated,
    IReadOnlyList<string> ChangedFields);
