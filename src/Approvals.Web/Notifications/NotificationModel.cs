using Approvals.Application.Announcements;
using Approvals.Application.Notifications;
using Approvals.Channels.Formatting;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Inputs;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Facts.Naming;
using Approvals.Facts.Summary;
using Approvals.Http.Queries;

namespace Approvals.Web.Notifications;

/// <param name="Next">The address of the next page; null on the last page.</param>
public sealed record NotificationModel(IReadOnlyList<InAppNotification> Items, bool UnreadOnly, string? Next, DateTimeOffset Now)
{
    private const int MaxReason = 200;

    /// <summary>The place in the list where this page begins; null on the first page.</summary>
    public string? Cursor { get; init; }

    /// <summary>Values in the address that cannot be read.</summary>
    public IReadOnlyList<InvalidQueryValue> InvalidValues { get; init; } = [];

    /// <summary>The requests that the notifications are about, by ID. A request that cannot be read is missing.</summary>
    public IReadOnlyDictionary<Guid, Approval> Requests { get; init; } = new Dictionary<Guid, Approval>();

    /// <summary>The events that caused the notifications, by notification id.</summary>
    public IReadOnlyDictionary<Guid, RecordedEvent> Events { get; init; } = new Dictionary<Guid, RecordedEvent>();

    /// <summary>Shown above the first page. They are not about a request, so they are not among the items.</summary>
    public IReadOnlyList<InAppAnnouncement> Announcements { get; init; } = [];

    public bool AnyUnread => Items.Any(notification => notification.ReadAt is null);

    public string HeadingOf(InAppNotification notification) => Requests.TryGetValue(notification.ApprovalId, out var approval)
        ? RequestName.Of(approval).Line
        : RequestName.OfUnreadable(notification.Title).Line;

    /// <summary>The subject of the sentence that the notification's text completes, or null.</summary>
    public Principal? ActorOf(InAppNotification notification, ShownNames names) =>
        Events.GetValueOrDefault(notification.Id) is { } recorded && ActionOf(recorded, names) is not null ? recorded.Actor : null;

    /// <summary>What happened, with the outcome and who decided where the notification is about a decision.</summary>
    public string TextOf(InAppNotification notification, ShownNames names, Func<DateTimeOffset, string> formatTime)
    {
        if (DecisionOf(notification) is { } decided)
            return TextOf(decided, names, formatTime);
        return Events.GetValueOrDefault(notification.Id) switch
        {
            { Event: ApprovalEvent.Reopened } => "Needs votes again",
            { Actor: not null } cause when ActionOf(cause, names) is { } action => action,
            _ => TextOf(notification.Event),
        };
    }

    /// <summary>The outcome in lower case, by which the style sheet colors the text; null for other notifications.</summary>
    public string? OutcomeOf(InAppNotification notification) => DecisionOf(notification)?.Decision.Outcome.ToString().ToLowerInvariant();

    /// <summary>The display text for the kind of an event; the kind itself when it is unknown.</summary>
    public static string TextOf(string kind) => kind switch
    {
        "requested" => "Approval requested",
        "stageOpened" => "Next stage opened",
        "voteCast" => "Vote cast",
        "voteRetracted" => "Vote retracted",
        "delegated" => "Vote delegated",
        "delegationRevoked" => "Delegation revoked",
        "commented" => "New comment",
        "reminder" => "Reminder",
        "escalated" => "Escalated",
        "held" => "Has its approvals, put on hold",
        "decided" => "Decided",
        "revoked" => "Approval revoked",
        "resultReported" => "Action failed",
        "undelivered" => "Recipient unavailable",
        "notice" => "Notice",
        _ => kind,
    };

    private static string TextOf(Approval.Decided decided, ShownNames names, Func<DateTimeOffset, string> formatTime)
    {
        var decision = DecisionSummary.Of(decided);
        var text = decision.Text.ToText(names);
        var reason = ReasonTimes.Format(decided, decision.Reason?.ToText(names), formatTime);
        return reason is null ? text : $"{text}: {TextLimit.Cut(SafeText.Line(reason), MaxReason)}";
    }

    private static string TextOf(ApprovalEvent.VoteCast vote, ShownNames names)
    {
        var verb = vote.Verdict == Verdict.Approve ? "approved" : "rejected";
        var text = vote.OnBehalfOf is { } delegator ? $"{verb} on behalf of {names.Text(delegator)}" : verb;
        if (vote is not { Verdict: Verdict.Approve, Inputs: { Text: not "{}" } inputs })
            return text;
        return $"{text} with {TextLimit.Cut(SafeText.Line(Credentials.Mask(InputValues.Summarize(inputs))), MaxReason)}";
    }

    private static string? ActionOf(RecordedEvent cause, ShownNames names) => cause.Event switch
    {
        ApprovalEvent.Requested => "requested approval",
        ApprovalEvent.VoteCast vote => TextOf(vote, names),
        ApprovalEvent.VoteRetracted => "retracted their vote",
        ApprovalEvent.Delegated replaced when replaced.IsReplacementBy(cause.Actor) =>
            $"replaced the approver {names.Text(replaced.From)} with {names.Text(replaced.To)}",
        ApprovalEvent.Delegated delegated => $"delegated their vote to {names.Text(delegated.To)}",
        ApprovalEvent.DelegationRevoked => "got their delegated vote back",
        ApprovalEvent.Commented => "commented",
        ApprovalEvent.Reminded { Scheduled: false } => "sent a reminder",
        ApprovalEvent.Revoked => "revoked the approval",
        ApprovalEvent.ResultReported report => ResultText.Of(report.Outcome, report.ExitCode),
        _ => null,
    };

    private Approval.Decided? DecisionOf(InAppNotification notification) =>
        notification.Event == "decided" ? Requests.GetValueOrDefault(notification.ApprovalId) as Approval.Decided : null;
}
