namespace Approvals.Domain.Notifications;

/// <summary>How one channel reaches a group that is asked for a vote.</summary>
/// <param name="Destinations">The group's own addresses, or else the channel's shared destination.</param>
/// <param name="ListedUsers">The users whom the configuration lists for the group, and who get private messages.</param>
/// <param name="AsksMembers">True if the known members get private messages, unless the group is over the size limit.</param>
public sealed record GroupRoute(IReadOnlyList<string> Destinations, IReadOnlyList<string> ListedUsers, bool AsksMembers);
