namespace Approvals.Domain.Starting;

/// <summary>A started request that holds its <see cref="StartGroup"/> until a result or a release.</summary>
/// <param name="Run">Identifies the run. See <see cref="ApprovalCommand.Start.Run"/>.</param>
/// <param name="HadResult">True if the run was resumed after it had reported a result. That result does not free the group.</param>
public sealed record RunInProgress(Guid Id, string Run, DateTimeOffset StartedAt, bool HadResult);
