using Approvals.Application.Notifications;
using Approvals.Channels.Formatting;
using Approvals.Domain;
using Approvals.Domain.Participants;
using Approvals.Domain.Principals;
using Approvals.Domain.Text;
using Approvals.Http.Queries;
using Approvals.Web.Components;

namespace Approvals.Web.Notifications;

/// <param name="Next">The address of the next page; null on the last page.</param>
public sealed record NotificationModel(IReadOnlyList<InAppNotification> Items, bool UnreadOnly, string? Next, DateTimeOffset Now)
{
    private const int MaxReason = 200;

    /// <summary>The place in the list where this page begins; null on the first page.</summary>
    public string? Cursor { get; init; }

    /// <summary>Values in the address that cannot be read.</summary>
    public IReadOnlyList<InvalidQueryValue> InvalidValues { get; init; } = [];

    /// <summary>The decisions that the notifications are about, by approval. One that cannot be read is missing.</summary>
    public IReadOnlyDictionary<Guid, Decision> Decisions { get; init; } = new Dictionary<Guid, Decision>();

    /// <summary>The events that caused the notifications, by notification id.</summary>
    public IReadOnlyDictionary<Guid, RecordedEvent> Events { get; init; } = new Dictionary<Guid, RecordedEvent>();

    public bool AnyUnread => Items.Any(notification => notification.ReadAt is null);

    /// <summary>What happened, with the outcome and who decided where the notification is about a decision.</summary>
    public string TextOf(InAppNotification notification, ShownNames names) =>
        DecisionOf(notification) is { } decision ? DecisionText.Of(decision, names).TrimEnd(',') + RuleReasonOf(decision)
        : Events.GetValueOrDefault(notification.Id) is { Actor: { } actor } recorded && ActionOf(recorded.Event, names) is { } action ? $"{names.Text(actor)} {action}"
        : TextOf(notification.Event);

    /// <summary>The name of the icon for a notification.</summary>
    public string Icon(InAppNotification notification) => DecisionOf(notification)?.Outcome switch
    {
        Outcome.Rejected => "cross",
        Outcome.Cancelled => "undo",
        _ => Icon(notification.Event),
    };

    /// <summary>The outcome in lower case, by which the style sheet colours the icon; null for other notifications.</summary>
    public string? OutcomeOf(InAppNotification notification) => DecisionOf(notification)?.Outcome.ToString().ToLowerInvariant();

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
        "decided" => "Decided",
        "revoked" => "Approval revoked",
        "undelivered" => "Recipient unavailable",
        _ => kind,
    };

    private static string RuleReasonOf(Decision decision) => decision is { Cause: Cause.Auto, Reason: { } reason }
        ? ": " + TextLimit.Cut(SafeText.Line(Credentials.Mask(reason)), MaxReason)
        : "";

    private static string? ActionOf(ApprovalEvent cause, ShownNames names) => cause switch
    {
        ApprovalEvent.Requested => "requested approval",
        ApprovalEvent.VoteCast vote => vote.Verdict == Verdict.Approve ? "approved" : "rejected",
        ApprovalEvent.VoteRetracted => "retracted their vote",
        ApprovalEvent.Delegated delegated => $"delegated their vote to {names.Text(delegated.To)}",
        ApprovalEvent.DelegationRevoked => "revoked a delegation",
        ApprovalEvent.Commented => "commented",
        ApprovalEvent.Reminded { Scheduled: false } => "sent a reminder",
        ApprovalEvent.Revoked => "revoked the approval",
        _ => null,
    };

    private Decision? DecisionOf(InAppNotification notification) => notification.Event == "decided" ? Decisions.GetValueOrDefault(notification.ApprovalId) : null;

    private static string Icon(string kind) => kind switch
    {
        "commented" => "comment",
        "escalated" => "up",
        "decided" => "check",
        "reminder" => "clock",
        "stageOpened" => "stage",
        "delegated" or "delegationRevoked" => "hand",
        "voteCast" or "voteRetracted" => "people",
        "revoked" => "undo",
        "undelivered" => "cross",
        _ => "bell",
    };
}
