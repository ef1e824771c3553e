namespace Approvals.Host.Tests.Completeness;

/// <summary>The names that version 0.8.0 knows. Add to these lists only when a newer version becomes the previous release.</summary>
internal static class PreviousRelease
{
    public static readonly string[] Commands =
    [
        "Create", "CastVote", "RetractVote", "Delegate", "Replace", "RevokeDelegation", "AddComment", "Remind", "Cancel", "Override",
        "Exempt", "ReturnToApprovers", "Supersede", "Revoke", "Start", "ReleaseRun", "ReportResult", "Redeem", "UseAllowance",
        "EndAllowance", "Erase", "Pseudonymize", "RunDueTimers",
    ];

    public static readonly string[] Events =
    [
        "Requested", "VoteCast", "VoteRetracted", "Delegated", "DelegationRevoked", "Commented", "Reminded", "StageOpened", "Escalated",
        "Decided", "Erased", "Redeemed", "AllowanceUsed", "AllowanceEnded", "Revoked", "ResultReported", "Pseudonymized", "Held",
        "HoldChanged", "Reopened", "Exempted", "Started", "RunReleased", "Cause.Votes", "Cause.Timeout", "Cause.Auto", "Cause.Cancel",
        "Cause.Override", "Cause.Unreachable", "Cause.Superseded", "Cause.Allowance",
    ];

    public static readonly string[] PolicyFields =
    [
        "allowOverride", "allowSelfApproval", "allowance.forMs", "allowance.sameAs", "allowance.uses", "approvers", "audiences",
        "autoReject.reason", "callback", "description", "enforceForm", "escalation.afterMs", "escalation.to", "everyone", "examples.at",
        "examples.claims", "examples.context", "examples.expect.approvers", "examples.expect.stages", "examples.expect.status",
        "examples.initiator.groups", "examples.initiator.name", "examples.name", "examples.votes.groups", "examples.votes.name",
        "excludeOwner", "form.choices", "form.currency", "form.default", "form.label", "form.name", "form.pattern", "form.required",
        "form.type", "highlights.after", "highlights.before", "highlights.currency", "highlights.kind", "highlights.label",
        "highlights.path", "inputs.choices", "inputs.default", "inputs.label", "inputs.name", "inputs.pattern", "inputs.required",
        "inputs.type", "maxSignInAgeMs", "notifyChannels", "notifyUsers", "redeemCauses", "remindBeforeMs", "requesters",
        "requireComment", "requireInitiator", "requireMinApprovers", "requireMinRejections", "shareConcurrency", "stages.anyOf.fallback",
        "stages.anyOf.from", "stages.anyOf.min", "stages.mandatory", "stages.name", "stages.rules.fallback", "stages.rules.from",
        "stages.rules.min", "stages.shareVotes", "stages.timeoutMs", "timeZone", "timeoutAction", "timeoutMs", "validForMs",
        "environment", "examples.service", "promoteFrom", "services",
        .. ConditionFields("autoApprove"),
        .. ConditionFields("autoReject.when"),
        .. ConditionFields("stages.when"),
        .. ConditionFields("stages.rules.when"),
        .. ConditionFields("stages.anyOf.when"),
    ];

    private static IEnumerable<string> ConditionFields(string parent) =>
        "all any not some every where path claim fact op value".Split(' ').Select(member => $"{parent}.{member}");
}
