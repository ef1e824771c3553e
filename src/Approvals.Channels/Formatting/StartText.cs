using Approvals.Domain;

namespace Approvals.Channels.Formatting;

/// <summary>Says whether an approved action has started. A requester can act without collecting, so no text denies a start.</summary>
public static class StartText
{
    public const string Started = "Started.";

    /// <returns>Null if the request has no action, or if its result says more.</returns>
    public static string? Of(Approval.Decided approval) => approval switch
    {
        { Decision.Outcome: not Outcome.Approved } or { Request.Administration: not null } => null,
        { Revocation: not null, CollectedAt: null, Result: null } => "No start was reported before the revocation.",
        { Revocation: not null, CollectedAt: null } => null,
        { Revocation: not null } => "The revocation came too late: the requester had already picked up the approval.",
        { Result: not null } => null,
        { CollectedAt: not null } => Started,
        _ => "No start has been reported.",
    };
}
