namespace Approvals.Client.Contracts;

/// <summary>The figures of one named policy, in all its versions.</summary>
/// <param name="Policy">The name of the policy; null for the requests without one.</param>
/// <param name="Total">The number of requests.</param>
/// <param name="Approved">The number of approved requests.</param>
/// <param name="Rejected">The number of rejected requests.</param>
/// <param name="Cancelled">The number of cancelled requests.</param>
/// <param name="Pending">The number of pending requests.</param>
/// <param name="TimeToDecisionMs">Milliseconds from the creation to the decision.</param>
public sealed record PolicyStatistics(
    string? Policy, long Total, long Approved, long Rejected, long Cancelled, long Pending, Durations? TimeToDecisionMs);
