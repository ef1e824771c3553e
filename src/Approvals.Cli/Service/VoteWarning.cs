namespace Approvals.Cli.Service;

/// <param name="Warning">What the caller should know before approving; null if there is nothing.</param>
internal sealed record VoteWarning(string? Warning);
