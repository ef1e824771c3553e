namespace Approvals.Domain.Preferences;

/// <summary>The events that recipients are notified of.</summary>
public enum NotificationKind
{
    Requested,
    StageOpened,
    VoteCast,
    VoteRetracted,
    Delegated,
    DelegationRevoked,
    Commented,
    Reminder,
    Escalated,
    Decided,

    /// <summary>Not an event of the approval: the requester is notified that somebody could not be reached.</summary>
    Undelivered,
    Revoked,

    /// <summary>Only a failure has recipients. Every result updates earlier messages.</summary>
    ResultReported,

    /// <summary>A change to the rules, which is not about an approval. Preferences cannot turn it off.</summary>
    Notice,
}
