namespace Approvals.Domain.Notifications;

/// <summary>Where a channel reaches a recipient.</summary>
/// <param name="Destinations">Empty if it does not reach the recipient.</param>
/// <param name="Problem">Why there is no destination. Null if none is needed, because the members of a group are notified one by one.</param>
public sealed record RecipientDestinations(IReadOnlyList<string> Destinations, string? Problem = null)
{
    /// <summary>True if the destinations are configured for this group, so that its members are not notified on the channel.</summary>
    public bool IsGroupAddress { get; init; }
}
