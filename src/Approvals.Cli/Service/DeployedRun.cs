namespace Approvals.Cli.Service;

internal sealed record DeployedRun(
    Guid ApprovalId, string? Commit, string? Subject, DateTimeOffset StartedAt, string Outcome, bool Rollback,
    IReadOnlyList<string> ApprovedBy, string? Cause, int? UncommittedCount, DateTimeOffset? RestoredAt);
