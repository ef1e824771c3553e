using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Allowances;
using Approvals.Domain.Audit;
using Approvals.Domain.Holds;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Reporting;
using Approvals.Domain.Requests;
using Approvals.Domain.Stages;
using Approvals.Facts.Summary;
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

    public required Sentence What { get; init; }

    /// <summary>The actor, followed by what happened.</summary>
    public Sentence Whole => Actor switch
    {
        null => What,
        _ when ServerNames.ActsOnRequests(Actor) => Sentence.Of($"The server {What}"),
        _ => Sentence.Of($"{Actor} {What}"),
    };

    /// <summary>The person's comment or reason; null when there is none.</summary>
    public string? Quote { get; init; }

    /// <summary>True if <see cref="Quote"/> is a program's output, which must not be read as Markdown.</summary>
    public bool IsQuotePlain { get; init; }

    public required DateTimeOffset At { get; init; }

    public Channel? Channel { get; init; }

    public required int Version { get; init; }

    /// <summary>What the person filled in with a vote; null when that is nothing.</summary>
    public string? Inputs { get; init; }

    /// <summary>True if the request page says all of this elsewhere, so that only the full timeline repeats it.</summary>
    public bool IsStatedOnPage { get; init; }

    public bool IsCreation { get; init; }

    /// <summary>True if <see cref="Quote"/> is the reason of the decision.</summary>
    public bool IsDecision { get; init; }

    /// <summary>The request of another run that this entry released; null for other entries.</summary>
    public Guid? ReleasedRun { get; init; }

    public static TimelineText Of(Approval approval, JournalRow row)
    {
        if (row.Payload is null)
            return Placeholder(row, "lock", "plain", "This entry was erased.");
        try
        {
            var recorded = EventCodec.Read(approval.Id, row.Version, row.At, row.Payload);
            // An API client can send an allowance with such a vote, but nothing is granted.
            if (approval.Request.HasMandatoryStage && recorded.Event is ApprovalEvent.VoteCast cast)
                recorded = recorded with { Event = cast with { Allowance = null } };
            var (icon, kind, what, said) = Describe(recorded, approval.Request);
            if (recorded.Event is ApprovalEvent.Decided && approval is Approval.Decided decided && decided.IsRejectedForHold())
                what = DecisionSummary.Of(decided).Text;
            if (recorded.Event is ApprovalEvent.VoteCast { Verdict: Verdict.Reject } rejection && RequestsChanges(recorded, approval))
                what = Sentence.Of($"requested changes{For(rejection, approval.Request)}");
            return new TimelineText
            {
                IsStatedOnPage = IsStated(recorded.Event, approval),
                IsCreation = recorded.Event is ApprovalEvent.Requested,
                IsDecision = recorded.Event is ApprovalEvent.Decided,
                ReleasedRun = recorded.Event is ApprovalEvent.RunReleased run && run.Running != approval.Id ? run.Running : null,
                Icon = icon,
                Kind = kind,
                Actor = recorded.Actor,
                What = what,
                Quote = said,
                IsQuotePlain = recorded.Event is ApprovalEvent.ResultReported,
                At = row.At,
                Channel = MayBeAutomatic(recorded) ? null : recorded.Channel,
                Version = row.Version,
                Inputs = recorded.Event is ApprovalEvent.VoteCast vote ? VoteInputs.Of(approval.Request.Inputs, vote.Inputs) : null,
            };
        }
        catch (Exception unreadable) when (unreadable is System.Text.Json.JsonException or FormatException)
        {
            // Somebody changed the row in the database. The page also shows that the check of the journal failed.
            return Placeholder(row, "cross", "bad", "This entry cannot be read.");
        }
    }

    private static bool RequestsChanges(RecordedEvent rejection, Approval approval) =>
        ChangeSummary.Of(approval)?.Vote is { } vote && vote.At == rejection.At && vote.By == rejection.Actor;

    /// <summary>The journal records the server's own commands as API calls, including those for a user who is out of office.</summary>
    private static bool MayBeAutomatic(RecordedEvent recorded) => recorded.Event switch
    {
        ApprovalEvent.Delegated { Automatic: true } or ApprovalEvent.DelegationRevoked => true,
        _ => recorded.Actor is null || ServerNames.ActsOnRequests(recorded.Actor),
    };

    private static bool IsStated(ApprovalEvent happened, Approval approval) => happened switch
    {
        ApprovalEvent.Started or ApprovalEvent.ResultReported when approval is Approval.Decided { AttemptCount: > 1 } => false,
        ApprovalEvent.Decided or ApprovalEvent.ResultReported or ApprovalEvent.Revoked => true,
        ApprovalEvent.Held or ApprovalEvent.HoldChanged => approval is Approval.Pending { Ready: not null },
        ApprovalEvent.Started => approval is Approval.Decided { Revocation: null },
        _ => false,
    };

    /// <summary>Any other invitation is routine, and appears only in the audit log.</summary>
    private static bool IsInvitedByStarter(ApprovalEvent.VoteCast vote, ApprovalRequest request) =>
        vote.InvitedBy is { } issuer && (issuer == request.Requester || issuer == request.Initiator);

    private static TimelineText Placeholder(JournalRow row, string icon, string kind, string text) =>
        new() { Icon = icon, Kind = kind, What = Sentence.Plain(text), At = row.At, Version = row.Version };

    private static (string Icon, string Kind, Sentence What, string? Said) Describe(RecordedEvent recorded, ApprovalRequest request) =>
        recorded.Event switch
        {
            ApprovalEvent.Requested asked => ("plus", "plain", Asked(asked.Request), null),
            ApprovalEvent.VoteCast { Verdict: Verdict.Approve } vote =>
                ("check", "good", Sentence.Of($"approved{For(vote, request)}{Allowed(vote.Allowance)}"), vote.Comment),
            ApprovalEvent.VoteCast vote => ("cross", "bad", Sentence.Of($"rejected{For(vote, request)}"), Join(vote.Reason, vote.Comment)),
            ApprovalEvent.VoteRetracted => ("undo", "plain", Sentence.Plain("retracted their vote"), null),
            ApprovalEvent.Delegated replaced when replaced.IsReplacementBy(recorded.Actor) =>
                ("hand", "plain", Sentence.Of($"replaced the approver {replaced.From} with {replaced.To}"), replaced.Reason),
            ApprovalEvent.Delegated handed => ("hand", "plain", Delegated(handed), handed.Automatic ? null : handed.Reason),
            ApprovalEvent.DelegationRevoked back when recorded.Actor is null =>
                ("undo", "plain", Sentence.Of($"{back.From} got their vote back, because the request can't be approved without it"), null),
            // The server also revokes in a user's name, when an absence changes.
            ApprovalEvent.DelegationRevoked revoked => ("undo", "plain", Sentence.Of($"got their vote back from {revoked.To}"), null),
            ApprovalEvent.Commented comment => ("comment", "plain", Sentence.Plain("commented"), comment.Text),
            ApprovalEvent.Reminded reminded => ("bell", "plain", Reminded(reminded), null),
            ApprovalEvent.StageOpened { AfterSilence: true } opened =>
                ("stage", "plain", Sentence.Of($"{Opened(opened.Stage, request)}, because nobody objected before the deadline"), null),
            ApprovalEvent.StageOpened { Deadline: not null } opened =>
                ("stage", "plain", Sentence.Of($"{Opened(opened.Stage, request)}, which restarted the deadline"), null),
            ApprovalEvent.StageOpened opened => ("stage", "plain", Opened(opened.Stage, request), null),
            ApprovalEvent.Escalated { RemindsOnly: true } up => ("bell", "warn", RemindedInstead(up), null),
            ApprovalEvent.Escalated up =>
                ("up", "warn", Sentence.Of($"Escalated to {Sentence.ShortList(up.To)}{Because(up.Trigger)}"), null),
            ApprovalEvent.Decided { Outcome: Outcome.Approved } decided => ("check", "good", Decided(decided), ReasonOf(decided)),
            ApprovalEvent.Decided decided => ("cross", "bad", Decided(decided), ReasonOf(decided)),
            ApprovalEvent.Held held =>
                ("lock", "warn", Sentence.Of($"Ready, but put on hold {Until(held.Ready.Hold)}"), held.Ready.Hold.Reason),
            ApprovalEvent.HoldChanged changed => ("lock", "warn", Sentence.Of($"Still on hold {Until(changed.Hold)}"), changed.Hold.Reason),
            ApprovalEvent.Reopened => ("undo", "plain", Sentence.Plain("Returned to the approvers"), null),
            ApprovalEvent.Exempted exempted => ("up", "warn", Sentence.Plain("exempted the request from a freeze"), exempted.Reason),
            ApprovalEvent.Started => ("stage", "plain", Sentence.Plain("started the action"), null),
            ApprovalEvent.RunReleased own when own.Running == recorded.ApprovalId =>
                ("up", "warn", Sentence.Plain("released this run, which had no result"), own.Reason),
            ApprovalEvent.RunReleased released =>
                ("up", "warn", Sentence.Plain("released another run, which had no result"), released.Reason),
            ApprovalEvent.Redeemed redeemed =>
                ("lock", "plain", Sentence.Of($"redeemed this approval for {redeemed.Redemption.Audience}"), null),
            ApprovalEvent.Revoked revoked => ("undo", "bad", Sentence.Plain("revoked this approval"), revoked.Reason),
            ApprovalEvent.ResultReported { Outcome: ResultOutcome.Succeeded } report =>
                ("check", "good", Reported(report), MessageOf(report)),
            ApprovalEvent.ResultReported report => ("cross", "bad", Reported(report), MessageOf(report)),
            ApprovalEvent.AllowanceUsed => ("check", "plain", Sentence.Plain("used the allowance for a similar request"), null),
            ApprovalEvent.AllowanceEnded { Reason: AllowanceEnd.Person } => ("undo", "plain", Sentence.Plain("ended the allowance"), null),
            ApprovalEvent.AllowanceEnded ended => ("lock", "plain", Sentence.Of($"The allowance {HowItEnded(ended.Reason)}"), null),
            ApprovalEvent.Erased erased => ("lock", "plain", Sentence.Plain("erased personal data"), erased.Reason),
            ApprovalEvent.Pseudonymized => ("lock", "plain", Sentence.Plain("replaced an erased person's name with a pseudonym"), null),
            _ => (FallbackIcon, "plain", Sentence.Plain(EventTypes.NameOf(recorded.Event)), null),
        };

    private static Sentence Asked(ApprovalRequest request)
    {
        var policy = OriginText.Of(request.Policy) is { } name ? $" under policy {name}" : null;
        var starter = request switch
        {
            { Initiator: { } person, Workload.HasVerifiedInitiator: true } => Sentence.Of($" in a run that {person} started (verified)"),
            { Initiator: { } person } => Sentence.Of($" and reported that {person} started the run"),
            _ => null,
        };
        return Sentence.Of($"created the request{policy}{starter}");
    }

    private static string Until(Hold hold) => hold.Kind == HoldKind.Freeze ? "during a freeze" : "until the start time";

    private static Sentence Reported(ApprovalEvent.ResultReported report) => Sentence.Plain(ResultText.Of(report.Outcome, report.ExitCode));

    private static string? MessageOf(ApprovalEvent.ResultReported report) =>
        string.IsNullOrWhiteSpace(report.Message) ? null : report.Message;

    private static Sentence Delegated(ApprovalEvent.Delegated handed) =>
        Sentence.Of($"delegated their vote to {handed.To}{(handed.Automatic ? " while out of office" : "")}{AfterReset(handed.ResetBy)}");

    private static Sentence Reminded(ApprovalEvent.Reminded reminded)
    {
        var recipients = reminded.To.Count > 0 ? Sentence.ShortList(reminded.To) : Sentence.Plain("the approvers");
        return Sentence.Of($"{(reminded.Scheduled ? "Reminder sent to" : "reminded")} {recipients}");
    }

    private static Sentence Opened(int stage, ApprovalRequest request) => request.Stages.ElementAtOrDefault(stage)?.Name is { } name
        ? Sentence.Of($"Moved on to stage {stage + 1}, “{name}”")
        : Sentence.Of($"Moved on to stage {stage + 1}");

    private static Sentence RemindedInstead(ApprovalEvent.Escalated escalated)
    {
        var later = escalated.To.Count == 0
            ? null
            : Sentence.Of($". {Sentence.ShortList(escalated.To)} can vote in later stages that aren't mandatory");
        return Sentence.Of($"Escalated{Because(escalated.Trigger)}. This stage is mandatory, so its approvers were only reminded{later}");
    }

    /// <summary>Only a cancellation and an override have an actor.</summary>
    private static Sentence Decided(ApprovalEvent.Decided decided) => decided.Cause switch
    {
        Cause.Cancel => Sentence.Plain("cancelled the request"),
        Cause.Override => Sentence.Of($"overrode the approvers and {DisplayText.Lower(decided.Outcome)} the request"),
        Cause.Votes when decided.ChangesRequested => Sentence.Plain("The request was rejected with a request for changes"),
        Cause.Votes => Sentence.Of($"The request was {DisplayText.Lower(decided.Outcome)}"),
        Cause.Timeout when decided.By.Count > 0 => Sentence.Plain("The request was approved after an earlier stage passed by timeout"),
        _ => Sentence.Plain(DecisionSummary.WithoutNames(decided.Outcome, decided.Cause)),
    };

    /// <summary>The reason of a decision by votes is already shown with the last vote.</summary>
    private static string? ReasonOf(ApprovalEvent.Decided decided) =>
        decided is { Cause: Cause.Votes } or { Cause: Cause.Timeout, By.Count: > 0 } ? null : decided.Reason;

    private static Sentence For(ApprovalEvent.VoteCast vote, ApprovalRequest request)
    {
        var behalf = vote.OnBehalfOf is { } other ? Sentence.Of($" on behalf of {other}") : null;
        var invitation = IsInvitedByStarter(vote, request) ? $" (account invited by {ShownNames.Alone.Text(vote.InvitedBy!)})" : null;
        return Sentence.Of($"{behalf}{AfterReset(vote.ResetBy) ?? invitation}");
    }

    private static string? AfterReset(Principal? by) => by is null ? null : $" (after a password reset by {ShownNames.Alone.Text(by)})";

    private static string? Join(string? reason, string? comment) => comment is null ? reason : $"{reason}\n{comment}";

    private static string Allowed(AllowanceGrant? allowance) => allowance is null ? "" : $" and allowed {AllowanceText.More(allowance)}";

    private static string HowItEnded(AllowanceEnd reason) => reason switch
    {
        AllowanceEnd.Time => "expired",
        AllowanceEnd.Rights => "ended because an approver is no longer eligible",
        AllowanceEnd.Revocation => "ended because the approval was revoked",
        AllowanceEnd.Restore => "ended because the database was restored",
        AllowanceEnd.Policy => "ended because the policy changed",
        _ => "ended",
    };

    private static string Because(EscalationTrigger trigger) => trigger switch
    {
        EscalationTrigger.Timeout => " because the deadline passed",
        EscalationTrigger.Unreachable => " because too few approvers were left",
        _ => "",
    };
}
