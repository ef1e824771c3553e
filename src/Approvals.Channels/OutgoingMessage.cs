using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Silence;
using Approvals.Domain.Starting;
using Approvals.Facts.Notices;
using Approvals.Facts.Summary;

namespace Approvals.Channels;

/// <summary>One message to one destination.</summary>
public sealed record OutgoingMessage
{
    /// <summary>The same for every attempt, so that the receiver can recognise a repeat.</summary>
    public required Guid Id { get; init; }

    /// <summary>The approval that the message is about.</summary>
    public required Guid ApprovalId { get; init; }

    /// <summary>The approval's version at the event that the message is about.</summary>
    public required int Version { get; init; }

    /// <summary>The event that the message is about.</summary>
    public required NotificationKind Event { get; init; }

    /// <summary>The template of the text, one of <see cref="MessageTemplates"/>.</summary>
    public required string Template { get; init; }

    /// <summary>As <see cref="Recipient.Name"/>. When several recipients share the destination, the first one.</summary>
    public required string Recipient { get; init; }

    /// <summary>One of the texts that <see cref="IChannel.DestinationsOf"/> returned.</summary>
    public required string Destination { get; init; }

    /// <summary>The approval as it is now, which may be later than the event.</summary>
    public required Approval Approval { get; init; }

    /// <summary>The facts as read for this attempt, if a program may act on the message. Null otherwise, as for a preview.</summary>
    public StartFacts? StartFacts { get; init; }

    /// <summary>The database's time at this attempt.</summary>
    public required DateTimeOffset Now { get; init; }

    /// <summary>
    /// The text that the last <see cref="SendResult.Delivered"/> about this approval to this destination returned, except for updates; null when there is
    /// none. The channel can update that message or reply to it.
    /// </summary>
    public required string? Reference { get; init; }

    /// <summary>
    /// The messages that are joined into this one, oldest first. Then the other members are those of the newest message, except <see cref="Id"/>,
    /// <see cref="Template"/> and <see cref="Reference"/>, which is null. Empty for a single message.
    /// </summary>
    public required IReadOnlyList<OutgoingMessage> Digest { get; init; }

    /// <summary>A text that the message shows beside the approval: who could not be reached, and why. Null for none.</summary>
    public string? Note { get; init; }

    /// <summary>
    /// True when the channel must only update the message that <see cref="Reference"/> names, so that it shows the state of
    /// <see cref="Approval"/>. A channel that cannot do this sends nothing and returns <see cref="SendResult.Delivered"/>.
    /// </summary>
    public bool UpdateOnly { get; init; }

    /// <summary>
    /// True when the recipient was asked for a vote when the message was planned; for an update, when the recipient is asked for it now. The approval alone
    /// does not tell this, because the recipient may be a configured member of a group.
    /// </summary>
    public bool IsVoteRequest { get; init; }

    /// <summary>
    /// 0, and another number each time that an operator sends the message again. A channel needs it if its receivers drop what has the id of a message that they had.
    /// </summary>
    public int Resend { get; init; }

    /// <summary>
    /// When the event was committed, by the database's clock, because the approval may contain newer events. Of a message that replaces a failed one, when that
    /// failed. Null for an update, which shows the present state.
    /// </summary>
    public DateTimeOffset? EventAt { get; init; }

    /// <summary>The full names of the people in the message; null if they could not be read.</summary>
    public IReadOnlyDictionary<Principal, string>? DisplayNames { get; init; }

    /// <summary>What has happened around the request. It is read only for a message that can offer Approve.</summary>
    public IReadOnlyList<RequestNotice> Notices { get; init; } = [];

    /// <summary>What the deadline would do if nothing changed. Null if the timeout action differs, or the read failed.</summary>
    public SilenceOutcome? Forecast { get; init; }

    /// <summary>The time zone that the recipient has saved; UTC for others, and for places that several people read.</summary>
    public NamedTimeZone TimeZone { get; init; } = NamedTimeZone.Utc;

    /// <summary>
    /// True when the full message crashed a node or could not be rendered. The channel must then send only the title and the link, without a way to vote.
    /// Always false for a channel that is not <see cref="IChannel.IsForPeople"/>.
    /// </summary>
    public bool IsMinimal { get; init; }

    /// <summary>
    /// True if the recipient's membership is not confirmed, so that even the title must be left out. <see cref="IsMinimal"/> is then true
    /// too, and also for a digest that contains this message.
    /// </summary>
    public bool IsLinkOnly { get; init; }

    /// <summary>False if the recipient may not read the request page. The message then has no link to it.</summary>
    public bool CanOpen { get; init; } = true;

    /// <summary>
    /// True for the message that an approver has left or was reset. No event causes it, so its version is below those of all events.
    /// </summary>
    public bool IsAboutLostVote => Event == NotificationKind.Undelivered && Version < 1;

    /// <summary>The headline of a message about <see cref="NotificationKind.Undelivered"/>; null for other events.</summary>
    public string? Problem => Event != NotificationKind.Undelivered ? null
        : IsAboutLostVote ? "An approver can no longer vote"
        : "A notification could not be delivered";

    /// <summary>The state of the request in words.</summary>
    public RequestSummary Summarize() => new(Approval, Now);
}
