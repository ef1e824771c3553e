using System.Collections.ObjectModel;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Notifications;

/// <summary>
/// An event that recipients have to be notified of. Its row is committed with the event, and removed when its deliveries are written.
/// </summary>
/// <param name="Version">The version of the event.</param>
/// <param name="Channels">The channels that the request names.</param>
/// <param name="Recipients">In the form of <see cref="Notification.Recipient"/>.</param>
/// <param name="Approval">The newest state, which may be newer than the event.</param>
/// <param name="Now">The database's time.</param>
public sealed record OutboxMessage(
    Guid ApprovalId,
    int Version,
    NotificationKind Event,
    Priority Priority,
    IReadOnlyList<string> Channels,
    IReadOnlyList<string> Recipients,
    Approval Approval,
    DateTimeOffset CreatedAt,
    DateTimeOffset Now)
{
    /// <summary>The preferences of the people who have set some, by principal.</summary>
    public IReadOnlyDictionary<string, PersonalPreferences> Preferences { get; init; } = ReadOnlyDictionary<string, PersonalPreferences>.Empty;

    /// <summary>What is known of the names of the people, by principal.</summary>
    public IReadOnlyDictionary<string, RecipientName> Names { get; init; } = ReadOnlyDictionary<string, RecipientName>.Empty;

    /// <summary>Groups of which at least one member is known.</summary>
    public IReadOnlySet<string> KnownGroups { get; init; } = ReadOnlySet<string>.Empty;

    /// <summary>
    /// The deliveries that this approval has so far. Only filled for the newest event with <see cref="NotificationRelevance.ChangesEarlierMessages"/>.
    /// </summary>
    public IReadOnlyList<EarlierDelivery> Earlier { get; init; } = [];

    /// <summary>Who wrote the comment that the event is; null for other events.</summary>
    public string? CommentBy { get; init; }
}
