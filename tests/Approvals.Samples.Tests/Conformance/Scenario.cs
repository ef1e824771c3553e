namespace Approvals.Samples.Tests.Conformance;

/// <summary>What happens to a request. A consumer may act only in <see cref="Approved"/>, and once in <see cref="UsedTwice"/>.</summary>
internal enum Scenario
{
    Approved,
    Rejected,
    TimedOut,
    Cancelled,
    RejectedByRule,
    ExpiredBeforeUse,
    RevokedBeforeUse,
    RevokedWhileSiblingWaits,
    ServerDownAtUse,
    UsedTwice,
    ChangedAfterApproval,
    JobCancelledThenApproved,
}
