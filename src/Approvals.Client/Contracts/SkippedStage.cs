namespace Approvals.Client.Contracts;

/// <summary>A stage that applied, but that its own approvers did not complete because something else took their place.</summary>
/// <param name="Index">The zero-based position among all stages of the policy, including those that do not apply.</param>
/// <param name="Name">The stage's name; null if it has none.</param>
/// <param name="Cause">
/// <c>auto-approve</c>, <c>auto-reject</c>, <c>allowance</c>, <c>timeout</c>, <c>override</c> or <c>escalation</c>.
/// </param>
/// <param name="Explanation">A sentence for people.</param>
public sealed record SkippedStage(int Index, string? Name, string Cause, string Explanation);
