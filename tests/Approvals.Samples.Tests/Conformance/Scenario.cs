namespace Approvals.Samples.Tests.Conformance;

/// <summary>What happens to a consumer's request. The consumer may act only in <see cref="Approved"/>.</summary>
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
}
