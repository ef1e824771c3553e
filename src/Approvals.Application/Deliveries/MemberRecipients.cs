using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Domain;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Application.Deliveries;

/// <summary>
/// Reads group membership for notifications, once to plan them and again to send them. All methods throw
/// <see cref="Journal.JournalUnavailableException"/> if the database is unavailable.
/// </summary>
public sealed class MemberRecipients(DeliveryPlanner planner, IMembershipReader members, IPreferenceReader preferences)
{
    /// <summary>Adds the members of the groups that the messages address, with their preferences. Each group is read once.</summary>
    public async Task<IReadOnlyList<OutboxMessage>> AddToAsync(IReadOnlyList<OutboxMessage> messages, CancellationToken cancellationToken)
    {
        var asked = messages.SelectMany(planner.GroupsToExpand).ToHashSet(StringComparer.Ordinal);
        var groups = messages.Where(message => message.Channels.Contains(ChannelNames.InApp)).SelectMany(message => message.Recipients)
            .Where(recipient => recipient.StartsWith("group:", StringComparison.Ordinal)).Union(asked, StringComparer.Ordinal).ToList();
        if (groups.Count == 0)
            return messages;

        var expanded = new Dictionary<string, IReadOnlyList<GroupMember>>(StringComparer.Ordinal);
        var large = new HashSet<string>(StringComparer.Ordinal);
        var known = new HashSet<string>(StringComparer.Ordinal);
        foreach (var group in groups)
        {
            // An in-app notification only needs to know whether there is any member.
            var limit = asked.Contains(group) ? planner.MaxGroupRecipients : 0;
            var name = group == InboxRow.Anyone ? null : Principal.Parse(group);
            var found = await members.FindAllMembersAsync(name, limit, cancellationToken);
            if (found is not { Count: 0 })
                known.Add(group);
            if (found is not null)
                expanded[group] = [.. found.Select(member => ToGroupMember(member with { Name = AddressOf(member) }))];
            else if (asked.Contains(group))
                large.Add(group);
        }

        var users = expanded.Values.SelectMany(group => group).Select(member => member.Recipient).ToHashSet(StringComparer.Ordinal);
        var saved = users.Count == 0 ? null : await preferences.FindAllAsync(users, cancellationToken);
        return
        [
            .. messages.Select(message => message with
            {
                Members = expanded,
                LargeGroups = large,
                KnownGroups = known,
                Preferences = saved is not { Count: > 0 }
                    ? message.Preferences
                    : saved.UnionBy(message.Preferences, pair => pair.Key, StringComparer.Ordinal).ToDictionary(StringComparer.Ordinal),
            }),
        ];
    }

    /// <summary>The current access of each recipient who depends on a group, by delivery id. Other deliveries cost no query.</summary>
    public async Task<IReadOnlyDictionary<Guid, MemberAccess>> CheckAsync(
        IEnumerable<LeasedDelivery> deliveries, CancellationToken cancellationToken)
    {
        var dependent = deliveries.Where(delivery => delivery.DependsOnMembership(planner)).ToList();
        var users = dependent.Select(delivery => Principal.Parse(delivery.Recipient));
        var found = dependent.Count == 0 ? null : await members.FindAsync(users, cancellationToken);
        return dependent.ToDictionary(
            delivery => delivery.Id, delivery => AccessOf(delivery.Approval, Principal.Parse(delivery.Recipient), found!));
    }

    /// <summary>The current access for an update of a private message. Returns null if the update does not depend on a group.</summary>
    public async Task<MemberAccess?> CheckUpdateAsync(Approval approval, Principal recipient, CancellationToken cancellationToken) =>
        planner.UpdatesAsMember(approval, recipient.Text)
            ? AccessOf(approval, recipient, await members.FindAsync([recipient], cancellationToken))
            : null;

    private MemberAccess AccessOf(Approval approval, Principal recipient, IReadOnlyDictionary<Principal, Member> found) =>
        planner.AccessOf(approval, recipient.Text, found.GetValueOrDefault(recipient) is { } member ? ToGroupMember(member) : null);

    /// <summary>Slack and vote links identify a user by email address, so messages go to such a name if the user has one.</summary>
    private static Principal AddressOf(Member member) =>
        member.Names.Prepend(member.Name).FirstOrDefault(name => EmailAddress.IsValid(name.Name)) ?? member.Name;

    private static GroupMember ToGroupMember(Member member) => new(member.ToCaller())
    {
        IsInvited = member.IsInvited,
        IsStale = member.IsStale,
        IsTrustedApprover = member.IsTrustedApprover,
    };
}
