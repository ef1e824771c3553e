namespace Approvals.Domain.Starting;

/// <summary>A request that a run has started in a <see cref="StartGroup"/>.</summary>
/// <param name="CreatedAt">When the request was created, which is its place in the order.</param>
/// <param name="Run">Identifies the run. See <see cref="ApprovalCommand.Start.Run"/>.</param>
public sealed record GroupStart(Guid Id, DateTimeOffset CreatedAt, string Run)
{
    internal bool IsNewerThan(Guid id, DateTimeOffset createdAt) => (CreatedAt, Id).CompareTo((createdAt, id)) > 0;
}
