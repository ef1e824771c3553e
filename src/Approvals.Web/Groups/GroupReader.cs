using Approvals.Application.NamedPolicies;
using Approvals.Application.People;
using Approvals.Application.Setup;
using Approvals.Channels;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Web.Groups;

/// <summary>Reads what the pages about groups show.</summary>
internal sealed class GroupReader(
    IMembershipReader membership, NamedPolicyService policies, DeliveryPlanner planner, RequestDefaults defaults,
    NewInstallationDefaults installation)
{
    private const int PageSize = 50;

    /// <summary>These channels are listed even if they are not configured.</summary>
    private static readonly string[] AlwaysListed = [.. ChannelTypes.Defaults.Select(type => type.Name)];

    public async Task<GroupListModel> ListAsync(string search, Principal? after, CancellationToken cancellationToken)
    {
        var found = await membership.ListGroupsAsync(search, after, PageSize + 1, cancellationToken);
        var uses = await UsesAsync(cancellationToken);
        var empty = new List<Principal>();
        foreach (var name in uses.Select(use => use.Group).OfType<Principal>().Distinct())
        {
            var group = found.FirstOrDefault(listed => listed.Name == name) ?? await membership.FindGroupAsync(name, cancellationToken);
            if (group is not { MemberCount: > 0 })
                empty.Add(name);
        }

        var next = found.Count > PageSize ? "/groups" + QueryString.Create("after", found[PageSize - 1].Name.Text).Add("q", search) : null;
        return new GroupListModel([.. found.Take(PageSize)], uses, empty, search, next)
        {
            First = after is null ? null : "/groups" + QueryString.Create("q", search),
        };
    }

    public async Task<GroupModel> ReadAsync(Principal name, Principal? after, CancellationToken cancellationToken)
    {
        var known = await membership.FindGroupAsync(name, cancellationToken);
        var group = known?.Name ?? name;
        var members = await membership.ListMembersAsync(group, after, PageSize + 1, cancellationToken);
        var next = members.Count > PageSize
            ? $"{GroupText.PathOf(group)}&after={Uri.EscapeDataString(members[PageSize - 1].Name.Text)}"
            : null;
        return new GroupModel(group, known, [.. members.Take(PageSize)], next)
        {
            First = after is null ? null : GroupText.PathOf(group),
            Uses = [.. (await UsesAsync(cancellationToken)).Where(use => use.Matches(group))],
            Reach = await ReachAsync(group, known?.MemberCount ?? 0, cancellationToken),
        };
    }

    private async Task<IReadOnlyList<ChannelReach>> ReachAsync(Principal group, int count, CancellationToken cancellationToken)
    {
        var limit = planner.MaxGroupRecipients;
        var approvers = (await membership.FindAllMembersAsync(group, limit, cancellationToken))?.Count(member => member.CanApprove);
        var defaultChannels = (await installation.ApplyToAsync(defaults, cancellationToken)).DefaultChannels;
        var reaches = new List<ChannelReach>();
        foreach (var channel in AlwaysListed.Union(planner.ChannelsForPeople, StringComparer.Ordinal))
        {
            var route = planner.RouteOf(group.Text, channel);
            var reach = ChannelTypes.Find(channel) is { SendsMessages: false }
                ? ChannelReach.InApp(channel, count)
                : ChannelReach.Of(channel, route, approvers, limit);
            reaches.Add(reach with { IsOptional = route is not null && !defaultChannels.Contains(channel, StringComparer.Ordinal) });
        }

        return reaches;
    }

    /// <summary>A policy can name a SCIM group by its external ID, which is replaced with the group's name.</summary>
    private async Task<IReadOnlyList<PolicyUse>> UsesAsync(CancellationToken cancellationToken)
    {
        var uses = new List<PolicyUse>();
        foreach (var use in (await policies.CurrentAsync()).InForce.SelectMany(PolicyUse.In))
        {
            var known = use.Group is { } name && Guid.TryParse(name.Name, out _)
                ? await membership.FindGroupAsync(name, cancellationToken)
                : null;
            uses.Add(known is null ? use : use with { Pattern = known.Name.Text });
        }

        return uses;
    }
}
