namespace Approvals.Host.Tests.Completeness;

/// <summary>What a replay does with a draft that differs in one policy field.</summary>
internal enum ReplayDecision
{
    /// <summary>The replay reports the request as a difference.</summary>
    Reported,

    /// <summary>The field restricts requests, but the replay cannot compare it, and says so.</summary>
    NotSimulated,

    /// <summary>The field changes only what people see or which messages they get.</summary>
    NoEffect,
}
