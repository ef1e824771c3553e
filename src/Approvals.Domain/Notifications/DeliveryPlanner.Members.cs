using Approvals.Domain.Inbox;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Domain.Notifications;

// The deliveries that ask the known members of a group, or of "any approver", for their votes.
public sealed partial class DeliveryPlanner
{
    /// <summary>The reason of a delivery that was dropped because enough other members were asked.</summary>
    public const string OutOfOfficeReason = "The recipient is out of office, and enough other members can vote.";

    /// <summary>Stands for every user whose name is an email address.</summary>
    private const string AnyAddress = "user:member@example.com";

    /// <summary>The largest group whose members are notified. Zero turns member notifications off.</summary>
    public int MaxGroupRecipients { get; init; }

    /// <summary>The recipients for which the plan needs <see cref="OutboxMessage.Members"/>.</summary>
    public IEnumerable<string> GroupsToExpand(OutboxMessage message) =>
        message.Recipients.Where(recipient => AsksMembers(message, recipient));

    /// <summary>The groups that an override bypassed, and whose members would have been asked in private messages.</summary>
    public IEnumerable<string> BypassedGroups(OutboxMessage message) =>
        message is { Event: NotificationKind.Decided, Approval: Approval.Decided { Decision.Cause: Cause.Override } }
            ? message.Recipients.Where(recipient => MemberChannelsOf(recipient).Any(message.Channels.Contains))
            : [];

    /// <summary>
    /// True if only the membership of a group can justify a request for a vote. The sender must then check <see cref="AccessOf"/> instead
    /// of <see cref="ObsoleteReason"/>, because the recipient may have left the group.
    /// </summary>
    public bool AsksAsMember(string channel, Approval approval, NotificationKind kind, string recipient, string destination) =>
        IsOpenToMember(approval, recipient)
        && ObsoleteReason(channel, approval, kind, recipient, destination, asks: true) is not null
        && !IsForEverybody(channel, destination);

    /// <summary>True if the content or the buttons of an earlier message to this recipient depend on <see cref="AccessOf"/>.</summary>
    public bool UpdatesAsMember(Approval approval, string recipient) =>
        IsPerson(recipient) && InboxRow.Of(approval).Any(row => IsGroup(row.Principal)) && !IsAsked(approval, recipient)
        && (IsOpenToMember(approval, recipient) || !IsInvolvedByName(approval, recipient));

    /// <param name="member">What is known about the recipient now; null for an unknown or deactivated user.</param>
    public MemberAccess AccessOf(Approval approval, string recipient, GroupMember? member)
    {
        var access = MemberAccess.Of(approval, member);
        return access with { SeesContent = access.SeesContent || IsInvolvedByName(approval, recipient) };
    }

    private static bool IsGroup(string recipient) =>
        recipient == InboxRow.Anyone || recipient.StartsWith("group:", StringComparison.Ordinal);

    private static bool IsOpenToMember(Approval approval, string recipient) =>
        IsPerson(recipient) && InboxRow.Of(approval).Any(row => row.Open && IsGroup(row.Principal))
        && Principal.TryParse(recipient, out var person) && approval.VoteOf(person) is null;

    private bool IsInvolvedByName(Approval approval, string recipient) =>
        KnownRecipients.IsNamed(approval, recipient)
        || approval.Delegations.Any(delegation => delegation.To.Text == recipient)
        || Visibility.Readers(approval).Any(reader => directory.MembersOf(reader.Text).Contains(recipient));

    private bool AsksMembers(OutboxMessage message, string recipient) =>
        NotificationRelevance.CanAskForVote(message.Event) && MemberChannelsOf(recipient).Count > 0
        && NotificationRelevance.IsAsked(message.Approval, recipient);

    /// <summary>The channels that can send private messages, except those on which the group has a configured address.</summary>
    private IReadOnlyList<string> MemberChannelsOf(string recipient) => MaxGroupRecipients == 0 || !IsGroup(recipient) ? [] :
    [
        .. directory.Channels.Where(channel => channel is { IsForPeople: true, SendsMessages: true })
            .Select(channel => channel.Name)
            .Where(channel => ReachesAlone(channel, AnyAddress) && !HasAddress(channel, recipient)),
    ];

    private bool HasAddress(string channel, string group) =>
        group == InboxRow.Anyone ? Reaches(channel, group) : directory.DestinationsOf(channel, group).IsGroupAddress;

    /// <summary>One delivery for each member and channel, or a failed one for each channel of the request that reaches nobody.</summary>
    private List<NewDelivery> DeliveriesToMembers(PlannedDeliveries planned, string group, IReadOnlyList<string> channels)
    {
        var voters = planned.VotersIn(group);
        if (voters.Count > 0)
            return [.. voters.SelectMany(member => DeliveriesToMember(planned, member, channels))];
        if (directory.MembersOf(group).Count > 0 || IsRepresented(planned.Message, group))
            return [];
        return
        [
            .. planned.Message.Channels.Where(channel => channels.Contains(channel) && !Reaches(channel, group))
                .Select(channel => Failed(planned, group, channel, WhyNoMemberIsAsked(planned.Message, group, channel))),
        ];
    }

    /// <summary>True if a member has delegated their vote or cast it in the open stage. The request has then reached the group.</summary>
    private static bool IsRepresented(OutboxMessage message, string group)
    {
        var approval = message.Approval;
        return (message.Members.GetValueOrDefault(group) ?? []).Any(member =>
            approval.DelegationFrom(member.Caller) is not null || approval.VoteOf(member.Caller)?.Stage == approval.Stage);
    }

    private string WhyNoMemberIsAsked(OutboxMessage message, string group, string channel)
    {
        var isAnyone = group == InboxRow.Anyone;
        var limit = $"more than {MaxGroupRecipients}";
        if (message.LargeGroups.Contains(group))
        {
            return isAnyone
                ? $"Any approver can vote, but {limit} users have that role. Raise Channels:MaxGroupRecipients, or name a smaller group."
                : $"{group} has no address for {channel}, and {limit} members. Add an address, or raise Channels:MaxGroupRecipients.";
        }

        return isAnyone
            ? "No known user with the approver role can vote. Invite an approver, or ask one to sign in."
            : $"{group} has no address for {channel}, and no known member who can vote. Add a member or an address.";
    }

    private IEnumerable<NewDelivery> DeliveriesToMember(PlannedDeliveries planned, GroupMember member, IReadOnlyList<string> channels)
    {
        var message = planned.Message;
        var isSpared = IsSpared(planned, member);
        var names = (member.Caller.Person?.NamesNow ?? [member.Caller.Self]).Select(name => name.Text);
        var listed = PeopleOf(message.Recipients).Intersect(names, StringComparer.Ordinal).ToList();
        // A member who is also a recipient by name gets that message, unless it only informs and this one would ask for a vote.
        if (listed.Exists(name => IsAsked(message.Approval, name) || isSpared || member.IsInvited || member.IsStale))
            return [];
        return ChannelsFor(message, member.Recipient).Where(channels.Contains)
            .SelectMany(channel => DeliveriesToMember(planned, member, channel, isSpared));
    }

    /// <summary>A member has no fallback channels, because the in-app notification of the group already reaches every member.</summary>
    private IEnumerable<NewDelivery> DeliveriesToMember(PlannedDeliveries planned, GroupMember member, string channel, bool isSpared)
    {
        var message = planned.Message;
        var found = directory.DestinationsOf(channel, member.Recipient);
        var destinations = found.Destinations.Where(destination => !IsForEverybody(channel, destination)).ToList();
        // The message to the group goes to the shared destination, which also stands in for a user without an address.
        if (destinations.Count == 0 && found.Destinations.Count > 0 && message.Channels.Contains(channel))
            yield break;
        if (destinations.Count == 0)
            yield return Failed(planned, member.Recipient, channel, found.Problem ?? $"{member.Recipient} has no address for {channel}.");
        foreach (var destination in destinations)
        {
            var delivery = planned.New(member.Recipient, channel, destination) with
            {
                IsVoteRequest = true,
                Template = MessageTemplates.For(message.Event, asks: true),
            };
            if (member.IsInvited)
                yield return delivery with { Status = DeliveryStatus.Failed, Error = "The recipient has not accepted the invitation." };
            else if (isSpared)
                yield return delivery with { Status = DeliveryStatus.Dropped, Error = OutOfOfficeReason };
            else
                yield return delivery with { NotBefore = EndOfQuietHours(message, member.Recipient) };
        }
    }

    /// <summary>If the others are too few and the vote could not be delegated, a member who is out of office is still asked.</summary>
    private static bool IsSpared(PlannedDeliveries planned, GroupMember member)
    {
        var message = planned.Message;
        var needed = message.Approval.OpenStage.Sets().Max(rules => rules.Sum(rule => rule.Min));
        return IsAway(member) && message.Recipients.Select(planned.VotersIn)
            .Where(voters => voters.Any(voter => voter.Recipient == member.Recipient))
            .All(voters => voters.Count(voter => !voter.IsInvited && !IsAway(voter)) >= needed);

        bool IsAway(GroupMember voter) =>
            message.Preferences.GetValueOrDefault(voter.Recipient)?.OutOfOffice?.DelegateAt(message.Now) is not null;
    }
}
