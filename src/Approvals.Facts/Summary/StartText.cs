using Approvals.Domain;
using Approvals.Domain.Reporting;

namespace Approvals.Facts.Summary;

/// <summary>Says whether an approved action has started. A requester can act without collecting, so no text denies a start.</summary>
internal static class StartText
{
    private const string NotStarted = "No start has been reported.";
    private const string NotApplied = "The change has not been applied. It lapses when this approval expires.";

    /// <summary>A text that stays true when the action starts, because not every message is updated then.</summary>
    public static string? Lasting(Approval.Decided approval) => Of(approval) switch
    {
        NotStarted => null,
        NotApplied => "The change lapses unless it is applied before this approval expires.",
        var text => text,
    };

    /// <returns>Null if the request has no action, or if its result says more.</returns>
    public static string? Of(Approval.Decided approval) => approval switch
    {
        { Decision.Outcome: not Outcome.Approved } => null,
        { Request.Administration: not null, CollectedAt: not null } => "The change has been applied.",
        { Request.Administration: null, RestoredAt: not null, AttemptCount: 0 } =>
            "The action may have run, because the restore lost recent changes. Check before you request it again.",
        { StartedAt: null } when ManualRequests.IsManual(approval.Request) => null,
        { Request.Administration: not null, Revocation: not null } => "The change was not applied.",
        { Request.Administration: not null } => NotApplied,
        { Revocation: not null, AttemptCount: 0 } => "No start was reported before the revocation.",
        { Revocation: not null, StartedAt: null } => null,
        { Revocation: not null, Request.Execution: not null } =>
            "The workflow had already started. The revocation stops only the jobs that had not begun.",
        { Revocation: not null } when AttemptRules.IsUsedUp(approval) =>
            "The revocation came too late: the requester had already picked up the approval.",
        { Revocation: not null } => "The action had already started. The revocation prevents only further attempts.",
        { CurrentResult: not null } => null,
        { StartedAt: not null } => $"{AttemptText.Retry(approval) ?? "Started"}.",
        _ => NotStarted,
    };
}
