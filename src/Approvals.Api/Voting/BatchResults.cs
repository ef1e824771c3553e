namespace Approvals.Api.Voting;

public sealed record BatchResults(IReadOnlyList<BatchResult> Results);
