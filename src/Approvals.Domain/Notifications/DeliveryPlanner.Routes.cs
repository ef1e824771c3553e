namespace Approvals.Domain.Notifications;

// Describes the rules for a group without planning a delivery.
public sealed partial class DeliveryPlanner
{
    /// <summary>The configured channels that people read.</summary>
    public IEnumerable<string> ChannelsForPeople =>
        directory.Channels.Where(channel => channel.IsForPeople).Select(channel => channel.Name);

    /// <summary>Returns null if the channel is not configured.</summary>
    public GroupRoute? RouteOf(string group, string channel) => Find(channel) is null ? null : new GroupRoute(
        directory.DestinationsOf(channel, group).Destinations,
        [.. directory.MembersOf(group).Where(user => ReachesAlone(channel, user))],
        MemberChannelsOf(group).Contains(channel, StringComparer.Ordinal));
}
