namespace Approvals.Client.Contracts;

/// <summary>The figures of one workflow.</summary>
/// <param name="WorkflowId">The workflow; null for the approvals without one.</param>
/// <param name="Total">How many approvals there are.</param>
/// <param name="Approved">How many were approved.</param>
/// <param name="Rejected">How many were rejected.</param>
/// <param name="Cancelled">How many were cancelled.</param>
/// <param name="Pending">How many are pending.</param>
/// <param name="TimeToDecisionMs">Milliseconds from the creation to the decision.</param>
public sealed record WorkflowStatistics(
    string? WorkflowId, long Total, long Approved, long Rejected, long Cancelled, long Pending, Durations? TimeToDecisionMs);
