namespace Approvals.Cli.Service;

/// <summary>One batch of a policy replay.</summary>
internal sealed record ReplayPage(int Examined, int Skipped, IReadOnlyList<ReplayDifference> Items, string? NextCursor);
