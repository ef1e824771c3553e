using Approvals.Domain.Inbox;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Notifications;

// An in-app notification is resolved, and counts as read, once the request no longer needs its recipient.
public sealed partial class DeliveryPlanner
{
    private List<Guid> ResolvedBy(OutboxMessage message) =>
    [
        .. message.Earlier.Where(earlier => earlier.Channel == ChannelNames.InApp)
            .Where(earlier => IsResolved(message.Approval, earlier.Event, earlier.Recipient, earlier.IsVoteRequest, earlier.CreatedAt))
            .Select(earlier => earlier.Id),
    ];

    /// <param name="asks">True if the notification asks for a vote.</param>
    /// <param name="at">The time of the notification's event.</param>
    private bool IsResolved(Approval approval, NotificationKind kind, string recipient, bool asks, DateTimeOffset at)
    {
        if (kind == NotificationKind.Held && (IsPerson(recipient) || IsGroup(recipient)))
            return IsHoldResolved(approval, recipient);
        // Resolving is permanent, so it depends on the stage and not on a vote, which can be retracted.
        if (approval is not Approval.Decided decided)
            return (asks || IsGroup(recipient)) && !IsInOpenStage(approval, recipient);
        if (asks || kind == NotificationKind.Requested)
            return true;
        // A service polls its unread notifications, and must not miss any.
        if (!IsPerson(recipient) && !IsGroup(recipient))
            return false;

        return kind switch
        {
            NotificationKind.Revoked => false,
            NotificationKind.ResultReported => NotificationRelevance.IsOutdatedFailure(decided, kind),
            NotificationKind.Decided => !NotificationRelevance.IsOnlyInformed(decided, recipient) && !BypassesVoters(decided.Decision),
            NotificationKind.Commented => at < decided.Decision.At && !HasVoteInApproval(decided, recipient),
            NotificationKind.VoteCast => !HasVoteInApproval(decided, recipient),
            _ => true,
        };
    }

    /// <summary>Approvers get no message about the release, so the hold is their only notification of an approval by timeout.</summary>
    private static bool IsHoldResolved(Approval approval, string recipient)
    {
        if (NotificationRelevance.IsOnlyInformed(approval, recipient))
            return approval.Ready is null;
        return approval is Approval.Decided decided ? !BypassesVoters(decided.Decision) : approval.Ready?.Grounds.Cause != Cause.Timeout;
    }

    private bool IsInOpenStage(Approval approval, string recipient) =>
        InboxRow.IsOpenFor(approval, recipient)
        || InboxRow.Of(approval).Any(row => row.Open && directory.MembersOf(row.Principal).Contains(recipient));

    private static bool BypassesVoters(Decision decision) =>
        decision is { Cause: Cause.Override } or { Cause: Cause.Timeout, Outcome: Outcome.Approved };

    /// <summary>A voter may want to revoke the approval because of a comment or a changed answer that followed the vote.</summary>
    private static bool HasVoteInApproval(Approval.Decided approval, string recipient) =>
        approval.Decision.Outcome == Outcome.Approved && Principal.TryParse(recipient, out var user) && approval.VoteOf(user) is not null;
}
