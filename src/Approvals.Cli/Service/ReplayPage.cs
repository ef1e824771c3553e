namespace Approvals.Cli.Service;

/// <summary>One batch of a policy replay.</summary>
/// <param name="NotSimulated">The policy fields that the replay does not compare; null from a 0.2.0 server.</param>
internal sealed record ReplayPage(
    int Examined, int Skipped, IReadOnlyList<ReplayDifference> Items, string? NextCursor, IReadOnlyList<string>? NotSimulated = null);
