using System.Globalization;
using Approvals.Domain.Notifications;
using Approvals.Web.Components;

namespace Approvals.Web.Groups;

/// <summary>Describes how one channel reaches a group.</summary>
/// <param name="IsProblem">True if the channel is configured, but notifies nobody or omits the members of a large group.</param>
public sealed record ChannelReach(string Channel, string Text, bool IsProblem)
{
    /// <summary>True if the channel is configured, but is not one of the default channels.</summary>
    public bool IsOptional { get; init; }

    public static ChannelReach InApp(string channel, int members) => members == 0
        ? new ChannelReach(channel, "No one is notified, because the group has no known members.", IsProblem: true)
        : new ChannelReach(channel, "Members see requests in their inbox and notifications.", IsProblem: false);

    /// <param name="route">Null if the channel is not configured.</param>
    /// <param name="approvers">The number of members who can approve, or null if the group has more than <paramref name="limit"/>.</param>
    public static ChannelReach Of(string channel, GroupRoute? route, int? approvers, int limit)
    {
        if (route is null)
            return new ChannelReach(channel, "Not configured.", IsProblem: false);
        var targets = new List<string>();
        if (route.Destinations.Count > 0)
            targets.Add($"the shared destination {DisplayText.List(route.Destinations)}");
        if (route.ListedUsers.Count > 0)
            targets.Add($"{DisplayText.Count(route.ListedUsers.Count, "user", "users")} listed in Channels:Groups");
        if (route.AsksMembers && approvers is > 0)
            targets.Add($"each member who can vote ({approvers.Value.ToString(CultureInfo.InvariantCulture)})");
        var isTooLarge = route.AsksMembers && approvers is null;
        var tooLarge = $"the group has more than {DisplayText.Count(limit, "member", "members")} (Channels:MaxGroupRecipients)";
        if (targets.Count > 0)
        {
            var omitted = isTooLarge ? $" Members get no private messages, because {tooLarge}." : "";
            return new ChannelReach(channel, $"Sent to {DisplayText.List(targets)}.{omitted}", isTooLarge);
        }

        var reason = isTooLarge ? $"{tooLarge}. Raise the limit, or add an address under Channels:Groups"
            : route.AsksMembers ? "no known member can vote"
            : "this channel doesn't notify members individually. Add an address under Channels:Groups";
        return new ChannelReach(channel, $"No one is notified, because {reason}.", IsProblem: true);
    }
}
