namespace Approvals.Client.Contracts;

/// <summary>Whether a conditional stage applies to a request, and why.</summary>
/// <param name="Index">The zero-based position among all stages of the policy, including skipped stages.</param>
/// <param name="Name">The stage's name; null if it has none.</param>
/// <param name="Applies">False if the stage's condition is false.</param>
/// <param name="Explanation">A sentence for people.</param>
public sealed record StageRouting(int Index, string? Name, bool Applies, string Explanation);
