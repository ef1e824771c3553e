namespace Approvals.Client.Contracts;

/// <summary>The figures of one principal that voted.</summary>
/// <param name="Approver">The principal, such as <c>user:NAME</c>.</param>
/// <param name="Approved">How many votes were for the request.</param>
/// <param name="Rejected">How many votes were against the request.</param>
/// <param name="ResponseMs">Milliseconds from the creation of the request to the vote.</param>
public sealed record ApproverStatistics(string Approver, long Approved, long Rejected, Durations? ResponseMs);
