namespace Approvals.Samples.Tests.Conformance;

/// <summary>
/// What happens to a request. A consumer may act only in <see cref="Approved"/>, after a freeze, and once in <see cref="UsedTwice"/>
/// and <see cref="UsedThenFrozen"/>.
/// </summary>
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
    Frozen,
    FrozenBeforeUse,
    UsedThenFrozen,
}
