namespace Approvals.Api.Voting;

/// <summary>What the caller should know before approving.</summary>
/// <param name="Warning">A message for people, whose wording can change; null if there is none.</param>
public sealed record VoteWarning(string? Warning);
