namespace Approvals.Domain.Restoring;

/// <summary>What the database that a restore replaces knows about one request.</summary>
/// <param name="Approval">The request's state in that database.</param>
/// <param name="LostEvents">The events after the restored version. Null if some are erased, or do not continue the restored ones.</param>
/// <param name="WasUsed">True if the decision was collected, sent to another system or applied after the backup.</param>
public sealed record LaterState(Approval Approval, IReadOnlyList<RecordedEvent>? LostEvents, bool WasUsed);
