using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Domain.Stages;
using Approvals.Web.Allowances;
using Approvals.Web.Components;

namespace Approvals.Web.Review;

/// <summary>One row of the journal as a sentence.</summary>
public sealed record TimelineText
{
    /// <summary>The icon of an event that has no text, and is shown by its type name.</summary>
    public const string FallbackIcon = "flag";

    public required string Icon { get; init; }

    public required string Kind { get; init; }

    /// <summary>Who acted; null when nobody did, for example at a timeout.</summary>
    public Principal? Actor { get; init; }

    public required string What { get; init; }

    /// <summary>The person's comment or reason; null when there is none.</summary>
    public string? Quote { get; init; }

    public required DateTimeOffset At { get; init; }

    public Channel? Channel { get; init; }

    public required int Version { get; init; }

    /// <summary>What the person filled in with a vote; null when that is nothing.</summary>
    public string? Inputs { get; init; }

    public static TimelineText Of(Approval approval, JournalRow row, ShownNames names)
    {
        if (row.Payload is null)
            return new TimelineText { Icon = "lock", Kind = "plain", What = "This text was erased.", At = row.At, Version = row.Version };
        try
        {
            var recorded = EventCodec.Read(approval.Id, row.Version, row.At, row.Payload);
            // An API client can send an allowance with such a vote, but nothing is granted.
            if (approval.Request.HasMandatoryStage && recorded.Event is ApprovalEvent.VoteCast cast)
                recorded = recorded with { Event = cast with { Allowance = null } };
            var (icon, kind, what, said) = Describe(recorded, names);
            return new TimelineText
            {
                Icon = icon,
                Kind = kind,
                Actor = recorded.Actor,
                What = what,
                Quote = said,
                At = row.At,
                Channel = recorded.Channel,
                Version = row.Version,
                Inputs = recorded.Event is ApprovalEvent.VoteCast vote ? VoteInputs.Of(approval.Request.Inputs, vote.Inputs) : null,
            };
        }
        catch (Exception unreadable) when (unreadable is System.Text.Json.JsonException or FormatException)
        {
            // Somebody changed the row in the database. The page also shows that the check of the journal failed.
            return new TimelineText { Icon = "cross", Kind = "bad", What = "This entry cannot be read.", At = row.At, Version = row.Version };
        }
    }

    private static (string Icon, string Kind, string What, string? Said) Describe(RecordedEvent recorded, ShownNames names) => recorded.Event switch
    {
        ApprovalEvent.Requested asked => ("plus", "plain", Asked(asked.Request, names), null),
        ApprovalEvent.VoteCast { Verdict: Verdict.Approve } vote => ("check", "good", "approved" + For(vote, names) + Allowed(vote.Allowance), vote.Comment),
        ApprovalEvent.VoteCast vote => ("cross", "bad", "rejected" + For(vote, names), Join(vote.Reason, vote.Comment)),
        ApprovalEvent.VoteRetracted => ("undo", "plain", "retracted their vote", null),
        ApprovalEvent.Delegated handed => ("hand", "plain", $"delegated their vote to {names.Text(handed.To)}" + (handed.Automatic ? " while out of office" : "")
            + AfterReset(handed.ResetBy), handed.Reason),
        ApprovalEvent.DelegationRevoked back when recorded.Actor is null =>
            ("undo", "plain", $"The vote was returned to {names.Text(back.From)} because the request could not be approved without it", null),
        ApprovalEvent.DelegationRevoked revoked => ("undo", "plain", $"revoked the delegation to {names.Text(revoked.To)}", null),
        ApprovalEvent.Commented comment => ("comment", "plain", "commented", comment.Text),
        ApprovalEvent.Reminded reminded => ("bell", "plain", $"{(reminded.Scheduled ? "Reminder sent to" : "reminded")} {Names(reminded.To, names)}", null),
        ApprovalEvent.StageOpened opened => ("stage", "plain", $"Stage {opened.Stage + 1} opened", null),
        ApprovalEvent.Escalated { RemindsOnly: true } up => ("bell", "warn", RemindedInstead(up, names), null),
        ApprovalEvent.Escalated up => ("up", "warn", $"Escalated to {Names(up.To, names)}{Because(up.Trigger)}", null),
        ApprovalEvent.Decided decided => (decided.Outcome == Outcome.Approved ? "check" : "cross", decided.Outcome == Outcome.Approved ? "good" : "bad",
            $"{decided.Outcome}{CauseOf(decided)}", decided.Cause == Cause.Votes ? null : decided.Reason),
        ApprovalEvent.Redeemed redeemed => ("lock", "plain", $"redeemed this approval for {redeemed.Redemption.Audience}", null),
        ApprovalEvent.Revoked revoked => ("undo", "bad", "revoked this approval", revoked.Reason),
        ApprovalEvent.AllowanceUsed => ("check", "plain", "used the allowance for a similar request", null),
        ApprovalEvent.AllowanceEnded { Reason: AllowanceEnd.Person } => ("undo", "plain", "ended the allowance", null),
        ApprovalEvent.AllowanceEnded ended => ("lock", "plain", $"Allowance ended{Because(ended.Reason)}", null),
        ApprovalEvent.Erased erased => ("lock", "plain", "erased personal data", erased.Reason),
        _ => (FallbackIcon, "plain", EventTypes.NameOf(recorded.Event), null),
    };

    private static string Asked(ApprovalRequest request, ShownNames names) =>
        "created the request" + (OriginText.Of(request.Policy) is { } policy ? $" under policy {policy}" : "")
        + (request.Initiator is { } person ? $" and reported that {names.Text(person)} started the run" : "");

    private static string RemindedInstead(ApprovalEvent.Escalated escalated, ShownNames names) =>
        $"Escalated{Because(escalated.Trigger)}: the stage is mandatory, so its approvers were only reminded"
        + (escalated.To.Count == 0 ? "" : $", and {Names(escalated.To, names)} can vote in later stages that are not mandatory");

    private static string For(ApprovalEvent.VoteCast vote, ShownNames names) =>
        (vote.OnBehalfOf is { } other ? $" on behalf of {names.Text(other)}" : "")
        + (AfterReset(vote.ResetBy) ?? (vote.InvitedBy is { } issuer ? $" (account invited by {ShownNames.Alone.Text(issuer)})" : ""));

    private static string? AfterReset(Principal? by) => by is null ? null : $" (after a password reset by {ShownNames.Alone.Text(by)})";

    private static string? Join(string? reason, string? comment) => comment is null ? reason : $"{reason}\n{comment}";

    private static string Names(IReadOnlyList<Principal> people, ShownNames names) => DisplayText.List(people.Select(names.Text));

    private static string Allowed(AllowanceGrant? allowance) => allowance is null ? "" : $" and allowed {AllowanceText.More(allowance)}";

    private static string Because(AllowanceEnd reason) => reason switch
    {
        AllowanceEnd.Time => ": it expired",
        AllowanceEnd.Rights => ": an approver is no longer eligible",
        AllowanceEnd.Revocation => ": the approval was revoked",
        AllowanceEnd.Policy => ": the policy changed",
        _ => "",
    };

    private static string Because(EscalationTrigger trigger) => trigger switch
    {
        EscalationTrigger.Timeout => " because the deadline passed",
        EscalationTrigger.Unreachable => " because too few approvers remained",
        _ => "",
    };

    private static string CauseOf(ApprovalEvent.Decided decided) => decided.Cause switch
    {
        Cause.Votes => "",
        Cause.Timeout => ": the deadline passed",
        Cause.Auto => $": an {DecisionText.RuleOf(decided.Outcome)} rule matched",
        Cause.Cancel => "",
        Cause.Override => ": override",
        Cause.Unreachable => ": too few approvers remained",
        Cause.Superseded => ": a newer request replaced it",
        Cause.Allowance => ": covered by an allowance",
        _ => "",
    };
}
