using Approvals.Domain.Inbox;
using Approvals.Domain.Participants;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Notifications;

/// <summary>
/// Plans the deliveries of an event: one for each channel and destination, by the request, the recipients' preferences and the configuration. It also
/// plans what happens to the earlier deliveries.
/// </summary>
public sealed partial class DeliveryPlanner(IRecipientDirectory directory)
{
    /// <summary>The people whose preferences the plan needs: these recipients and the configured members of groups.</summary>
    public IEnumerable<string> PeopleOf(IEnumerable<string> recipients) =>
        recipients.SelectMany(recipient => directory.MembersOf(recipient).Prepend(recipient)).Where(IsPerson).Distinct(StringComparer.Ordinal);

    /// <summary>The deliveries of one event.</summary>
    public DeliveryPlan Plan(OutboxMessage message)
    {
        var planned = new PlannedDeliveries(message, this);
        // These approvers have lost their vote, so only the requester is told.
        if (message.Event == NotificationKind.Undelivered)
            planned.Unreached.AddRange(message.Recipients.Select(name => LostVoteOf(message, name)));
        else
            message.Recipients.ToList().ForEach(recipient => PlanRecipient(planned, recipient));
        NotifyRequesterOfUnreached(planned);
        return NotificationRelevance.IsOutcome(message.Event) ? PlanWithCorrections(planned) : PlanWithUpdates(planned);
    }

    /// <summary>
    /// The deliveries to make when every delivery to a recipient has failed: one over the next channel, and a notification to the requester.
    /// </summary>
    /// <param name="fallbacks">The channels that were not tried yet, in order.</param>
    /// <param name="channel">The channel of the last attempt.</param>
    public IReadOnlyList<NewDelivery> PlanAfterFailure(OutboxMessage message, string recipient, IReadOnlyList<string> fallbacks, string channel)
    {
        if (Notification.IsEndpoint(recipient) || message.Event == NotificationKind.Undelivered)
            return [];
        var planned = new PlannedDeliveries(message, this);
        if (fallbacks is [var next, ..])
            planned.Add(DeliveriesOver(planned, recipient, next, [.. fallbacks.Skip(1)]));
        if (recipient != message.Approval.Request.Requester.Text)
            planned.Unreached.Add(Unreached(message.Approval, recipient, [channel]));
        NotifyRequesterOfUnreached(planned);
        return planned.Deliveries;
    }

    /// <summary>Why a message does not have to be sent any more; null if it must be sent.</summary>
    public string? ObsoleteReason(string channel, Approval approval, NotificationKind kind, string recipient, string destination, bool asks)
    {
        var reason = NotificationRelevance.ObsoleteReason(approval, kind, recipient, asks);
        if (reason is null || approval is Approval.Decided)
            return reason;

        // A message to a shared destination names only its first recipient. It is still needed while the request waits for any other
        // recipient there, or for a group that the recipient belongs to.
        var isNeeded = InboxRow.Of(approval).Any(row => row.Open && NotificationRelevance.IsAsked(approval, row.Principal)
            && (Reaches(channel, row.Principal, destination) || IsUnvotedMember(approval, row.Principal, recipient)));
        return isNeeded ? null : reason;
    }

    /// <summary>True while the approval waits for the recipient, by name or as a configured member of a group.</summary>
    public bool IsAsked(Approval approval, string recipient) =>
        NotificationRelevance.IsAsked(approval, recipient)
        || InboxRow.Of(approval).Any(row => row.Open && IsUnvotedMember(approval, row.Principal, recipient) && NotificationRelevance.IsAsked(approval, row.Principal));

    /// <summary>True for a destination that everybody reads, such as a room of a chat, whoever the recipient is.</summary>
    public bool IsForEverybody(string channel, string destination) => Reaches(channel, InboxRow.Anyone, destination);

    /// <summary>A member is asked for a vote because the group is, also if the request names the member among those who are only notified.</summary>
    private bool AsksForVote(Approval approval, NotificationKind kind, string recipient) =>
        NotificationRelevance.AsksForVote(approval, kind, recipient) || NotificationRelevance.CanAskForVote(kind) && IsAsked(approval, recipient);

    private bool IsUnvotedMember(Approval approval, string group, string recipient) =>
        directory.MembersOf(group).Contains(recipient) && Principal.TryParse(recipient, out var person)
        && !approval.Request.KeepsFromDeciding(person)
        && approval.VoteOf(person) is null && approval.DelegationFrom(person) is null;

    /// <summary>
    /// Requesters without the right to approve their own requests are not asked as members either. A group hears of a comment because its vote is missing, so
    /// the comment concerns the members who have not voted, except the one who wrote it.
    /// </summary>
    private bool IsConcerned(OutboxMessage message, string group, string member) => message.Event == NotificationKind.Commented
        ? member != message.CommentBy && IsUnvotedMember(message.Approval, group, member)
        : !message.Approval.Request.KeepsFromDeciding(member) && !HasDecided(message, member) && !HasMadeReady(message, member)
            && !Reachability.IsNeededLater(message.Approval, member);

    private static bool HasDecided(OutboxMessage message, string member) =>
        message is { Event: NotificationKind.Decided, Approval: Approval.Decided { Votes: [.., var last] } decided }
        && last.By.Text == member
        && (decided.Decision.Cause == Cause.Votes || (decided.Decision.FollowsSilence() && last.Stage == decided.Stage));

    private static bool HasMadeReady(OutboxMessage message, string member) =>
        message is { Event: NotificationKind.Held, Approval.Votes: [.., var last] }
        && last.By.Text == member && last.At == message.Approval.ReadyAt;

    /// <summary>
    /// The requester chooses the initiator, which could be an outsider's address. A name that is no known user's therefore gets nothing,
    /// unless the request also lists it for another reason.
    /// </summary>
    private static bool IsUnknownInitiator(OutboxMessage message, string recipient)
    {
        var request = message.Approval.Request;
        if (recipient != request.Initiator?.Text || recipient == request.Requester.Text)
            return false;
        if (message.HasKnownInitiator && request.LoginOwner is null)
            return false;
        return !Visibility.Readers(message.Approval with { Request = request with { Initiator = null } }).Contains(request.Initiator);
    }

    private void PlanRecipient(PlannedDeliveries planned, string recipient)
    {
        if (IsOfSomebodyElse(planned.Message, recipient))
        {
            if (planned.Message.Event != NotificationKind.Reminder && AsksForVote(planned.Message.Approval, planned.Message.Event, recipient))
                planned.Unreached.Add(NobodyHas(recipient));
            return;
        }

        if (IsUnknownInitiator(planned.Message, recipient))
            return;
        // The requester was notified when the account was reset.
        if (planned.Message.ExcludedByReset.Contains(recipient) && AsksForVote(planned.Message.Approval, planned.Message.Event, recipient))
            return;

        var wanted = ChannelsFor(planned.Message, recipient);
        var fallbacks = FallbacksFor(recipient, wanted);
        var memberChannels = MemberChannelsOf(recipient);
        // A group needs no address on a channel that can reach its members.
        var made = wanted.Where(channel => !memberChannels.Contains(channel) || Reaches(channel, recipient))
            .SelectMany(channel => DeliveriesOver(planned, recipient, channel, fallbacks)).ToList();
        planned.Add(made);
        if (AsksMembers(planned.Message, recipient))
        {
            var toMembers = DeliveriesToMembers(planned, recipient, memberChannels);
            planned.Add(toMembers);
            // Configured members are planned below, and report their own failures.
            if (directory.MembersOf(recipient).Count == 0)
                made.AddRange(toMembers);
        }

        foreach (var member in directory.MembersOf(recipient).Where(member => IsConcerned(planned.Message, recipient, member)))
            PlanRecipient(planned, member);
        if (made.Count == 0 || made.Exists(delivery => delivery.Status != DeliveryStatus.Failed) || Notification.IsEndpoint(recipient))
            return;
        if (fallbacks is [var next, ..])
            planned.Add(DeliveriesOver(planned, recipient, next, [.. fallbacks.Skip(1)]));
        if (recipient != planned.Message.Approval.Request.Requester.Text)
            planned.Unreached.Add(Unreached(planned.Message.Approval, recipient, made.Select(delivery => delivery.Channel)));
    }

    /// <summary>What the requester may know of a failure. Its error stands in the delivery, for auditors and operators.</summary>
    private static string Unreached(Approval approval, string recipient, IEnumerable<string> channels) =>
        $"{(KnownRecipients.IsNamed(approval, recipient) ? recipient : "A recipient who is not named in the request")} could not be reached by {string.Join(", ", channels.Distinct(StringComparer.Ordinal))}.";

    private void NotifyRequesterOfUnreached(PlannedDeliveries planned)
    {
        if (planned.Unreached.Count == 0)
            return;
        var undelivered = new PlannedDeliveries(planned.Message with { Event = NotificationKind.Undelivered }, this) { Note = string.Join('\n', planned.Unreached.Distinct(StringComparer.Ordinal)) };
        var request = planned.Message.Approval.Request;
        Principal?[] starters = [request.Requester, planned.Message.HasKnownInitiator ? request.NotifiedInitiator : null];
        foreach (var starter in starters.OfType<Principal>().Select(name => name.Text))
        {
            // The in-app channel is always added, because this notification must not fail too.
            planned.Add(ChannelsFor(undelivered.Message, starter).Append(ChannelNames.InApp).Distinct(StringComparer.Ordinal)
                .SelectMany(channel => DeliveriesOver(undelivered, starter, channel, []))
                .Where(delivery => delivery.Status != DeliveryStatus.Failed));
        }
    }

    /// <summary>The channels of a recipient in order of preference.</summary>
    private IReadOnlyList<string> ChannelsFor(OutboxMessage message, string recipient)
    {
        if (Notification.IsEndpoint(recipient))
            return [ChannelNames.Webhook];
        // A service has no address, so it reads its notifications from the API, unless a channel tells it the decision.
        if (recipient.StartsWith("service:", StringComparison.OrdinalIgnoreCase) && Principal.TryParse(recipient, out _))
            return message.Event == NotificationKind.Decided ? [.. ChannelsOfProgram(recipient).DefaultIfEmpty(ChannelNames.InApp)] : [ChannelNames.InApp];
        var asked = message.Channels.Contains(ChannelNames.Webhook) ? [.. message.Channels.Where(channel => channel != ChannelNames.Webhook)] : message.Channels;
        if (recipient == InboxRow.Anyone)
            return [.. asked.Where(channel => Reaches(channel, recipient)).DefaultIfEmpty(ChannelNames.InApp)];
        return message.Preferences.GetValueOrDefault(recipient)?.ChannelsFor(message.Event) ?? asked;
    }

    private IEnumerable<string> ChannelsOfProgram(string recipient) =>
        directory.Channels.Where(channel => !channel.IsForPeople && Reaches(channel.Name, recipient)).Select(channel => channel.Name);

    /// <summary>
    /// Configured channels that reach a person and are not among the wanted ones, except those with a destination that everybody reads, because the message was
    /// meant for one person.
    /// </summary>
    private IReadOnlyList<string> FallbacksFor(string recipient, IReadOnlyList<string> wanted) => IsPerson(recipient)
        ? [.. directory.Channels.Where(channel => channel.IsForPeople).Select(channel => channel.Name)
            .Where(channel => !wanted.Contains(channel) && ReachesAlone(channel, recipient))]
        : [];

    /// <summary>
    /// The deliveries to one recipient over one channel. If the channel does not reach the recipient, one failed delivery that says why.
    /// </summary>
    private IEnumerable<NewDelivery> DeliveriesOver(PlannedDeliveries planned, string recipient, string name, IReadOnlyList<string> fallbacks)
    {
        if (Find(name) is not { } channel)
            return [Failed(planned, recipient, name, $"The channel '{name}' is not configured.")];
        if (IsOfSomebodyElse(planned.Message, recipient))
            return [];
        var found = directory.DestinationsOf(name, recipient);
        // The request may name a person by a name that is no address.
        if (found.Destinations.Count == 0 && planned.Message.Names.GetValueOrDefault(recipient)?.Address is { } address && directory.DestinationsOf(name, address) is { Destinations.Count: > 0 } reached)
            found = reached;
        if (found.Destinations.Count > 0)
            return found.Destinations.Select(destination => To(planned, recipient, channel, destination, fallbacks));
        return found.Problem is { } problem ? [Failed(planned, recipient, name, problem)] : [];
    }

    private NewDelivery To(PlannedDeliveries planned, string recipient, ChannelTraits channel, string destination, IReadOnlyList<string> fallbacks)
    {
        var message = planned.Message;
        var delivery = planned.New(recipient, channel.Name, destination) with { Fallbacks = fallbacks };
        if (ObsoleteReason(channel.Name, message.Approval, message.Event, recipient, destination, delivery.IsVoteRequest) is { } reason)
            return delivery with { Status = DeliveryStatus.Dropped, Error = reason };
        if (!channel.SendsMessages)
        {
            var isResolved = IsResolved(message.Approval, message.Event, recipient, delivery.IsVoteRequest, message.CreatedAt);
            return InApp(message, delivery) with { IsResolved = isResolved };
        }

        // The quiet hours of one person do not delay a message to a destination that everybody reads.
        return channel.IsForPeople && !IsForEverybody(channel.Name, destination)
            ? delivery with { NotBefore = EndOfQuietHours(message, recipient) }
            : delivery;
    }

    private static DateTimeOffset? EndOfQuietHours(OutboxMessage message, string recipient)
    {
        var mayWait = message.Priority < Priority.Critical && message.Approval.Request.AllowsHeldMessages();
        return mayWait ? message.Preferences.GetValueOrDefault(recipient)?.QuietHours?.EndOf(message.Now) : null;
    }

    private static NewDelivery InApp(OutboxMessage message, NewDelivery delivery) =>
        delivery.Recipient.StartsWith("group:", StringComparison.Ordinal) && !message.KnownGroups.Contains(delivery.Recipient)
            ? delivery with { Status = DeliveryStatus.Failed, Error = $"{delivery.Recipient} has no known members yet. Members will see this request in their inbox when they sign in." }
            : delivery with { Status = DeliveryStatus.Sent };

    private static NewDelivery Failed(PlannedDeliveries planned, string recipient, string channel, string error) =>
        planned.New(recipient, channel, recipient) with { Status = DeliveryStatus.Failed, Error = error };

    /// <summary>
    /// Plans the effects of a decision: messages that were sent are corrected, requests for a vote are resolved, and messages that were not sent are
    /// dropped.
    /// </summary>
    private DeliveryPlan PlanWithCorrections(PlannedDeliveries planned)
    {
        var message = planned.Message;
        // Where the news of the decision goes too, the correction is a delivery of its own, so that neither waits for the other. It needs another event for its
        // id, and a comment is one that no decision makes obsolete.
        var besideNews = new PlannedDeliveries(message with { Event = NotificationKind.Commented }, this);
        var news = planned.Deliveries.Select(delivery => (delivery.Channel, delivery.Destination)).ToHashSet();
        // A result tells nothing to a member who was asked and did not vote, and would use up the rate limit of a chat.
        planned.Add(CorrectableIn(message)
            .Where(earlier => message.Event != NotificationKind.ResultReported || !IsBystander(message.Approval, earlier))
            .Select(earlier => (news.Contains((earlier.Channel, earlier.Destination)) ? besideNews : planned).New(earlier.Recipient, earlier.Channel, earlier.Destination))
            .Select(correction => correction with { Template = MessageTemplates.Decided, UpdateOnly = true }));
        var obsolete = message.Earlier.Where(earlier => earlier is { Status: DeliveryStatus.Pending, IsLeased: false }
            && NotificationRelevance.ObsoleteReason(message.Approval, earlier.Event, earlier.Recipient, earlier.IsVoteRequest) is not null);
        return new DeliveryPlan(message, planned.Deliveries, [.. obsolete.Select(earlier => earlier.Id)], ResolvedBy(message));
    }

    private bool IsBystander(Approval approval, EarlierDelivery earlier) =>
        IsPerson(earlier.Recipient) && !IsForEverybody(earlier.Channel, earlier.Destination)
        && earlier.Recipient != approval.Request.Requester.Text && earlier.Recipient != approval.Request.LoginOwner?.Text
        && !Visibility.Readers(approval).Any(name => name.Text == earlier.Recipient);

    /// <summary>
    /// Plans that the messages that asked for a vote show the state after the event. An update shows the state at the time of sending, so one for each of
    /// these messages is enough, and the newest replaces the earlier ones.
    /// </summary>
    private DeliveryPlan PlanWithUpdates(PlannedDeliveries planned)
    {
        var message = planned.Message;
        if (message.Earlier.Count == 0)
            return new DeliveryPlan(message, planned.Deliveries, [], []);
        // The destination may get a message about the event too. The update has another event, because it needs another id.
        var updates = new PlannedDeliveries(message with { Event = NotificationKind.Requested }, this);
        planned.Add(CorrectableIn(message).Where(earlier => NotificationRelevance.CanAskForVote(earlier.Event))
            .Select(earlier => updates.New(earlier.Recipient, earlier.Channel, earlier.Destination) with { UpdateOnly = true, IsVoteRequest = false }));
        return new DeliveryPlan(message, planned.Deliveries, [], ResolvedBy(message))
        {
            Replaced = [.. message.Earlier.Where(earlier => earlier.IsUpdate).Select(earlier => earlier.Id)],
        };
    }

    /// <summary>
    /// A pending delivery is corrected too, because a node that does not know of the event may be sending it at this moment. A correction without an
    /// earlier message is dropped.
    /// </summary>
    private IEnumerable<EarlierDelivery> CorrectableIn(OutboxMessage message) => message.Earlier.Where(earlier =>
        earlier.Status is DeliveryStatus.Sent or DeliveryStatus.Read or DeliveryStatus.Pending && Find(earlier.Channel) is { CorrectsMessages: true });

    /// <summary>True if the approval meant somebody who had the name before.</summary>
    private static bool IsOfSomebodyElse(OutboxMessage message, string recipient) => message.Names.GetValueOrDefault(recipient)?.Since > message.Approval.CreatedAt;

    private static string LostVoteOf(OutboxMessage message, string name) =>
        message.Approval.Request.ExcludesResetAccounts && message.Names.ContainsKey(name) && !IsOfSomebodyElse(message, name)
            ? LostVoteText.AfterReset(message.Approval, name)
            : NobodyHas(name);

    private static string NobodyHas(string name) => $"{name}: this name no longer belongs to any user, so no one can vote with it.";

    private ChannelTraits? Find(string name) => directory.Channels.FirstOrDefault(channel => channel.Name == name);

    private bool Reaches(string channel, string recipient) => Find(channel) is not null && directory.DestinationsOf(channel, recipient).Destinations.Count > 0;

    private bool Reaches(string channel, string recipient, string destination) =>
        directory.DestinationsOf(channel, recipient).Destinations.Contains(destination, StringComparer.Ordinal);

    private bool ReachesAlone(string channel, string recipient) =>
        directory.DestinationsOf(channel, recipient).Destinations is { Count: > 0 } found && !found.Any(destination => Reaches(channel, InboxRow.Anyone, destination));

    private static bool IsPerson(string recipient) => recipient.StartsWith("user:", StringComparison.Ordinal);

    /// <summary>Collects the deliveries of one event. One destination gets one delivery over one channel.</summary>
    private sealed class PlannedDeliveries(OutboxMessage message, DeliveryPlanner planner)
    {
        private readonly Dictionary<Guid, NewDelivery> deliveries = [];
        private Dictionary<string, IReadOnlyList<GroupMember>>? voters;

        public OutboxMessage Message => message;

        /// <summary>Recipients for whom every channel failed at once, each with the reason.</summary>
        public List<string> Unreached { get; } = [];

        public string? Note { get; init; }

        public IReadOnlyList<NewDelivery> Deliveries => [.. deliveries.Values];

        /// <summary>The known members who can vote, or could after accepting their invitation. Empty for a group over the limit.</summary>
        public IReadOnlyList<GroupMember> VotersIn(string group)
        {
            voters ??= new(StringComparer.Ordinal);
            if (!voters.TryGetValue(group, out var found))
            {
                var members = message.Members.GetValueOrDefault(group) ?? [];
                found = [.. members.Where(member => MemberAccess.HasVote(message.Approval, member))];
                voters[group] = found;
            }

            return found;
        }

        public void Add(IEnumerable<NewDelivery> made)
        {
            foreach (var delivery in made)
                deliveries.TryAdd(delivery.Id, delivery);
        }

        public NewDelivery New(string recipient, string channel, string destination)
        {
            var asks = planner.AsksForVote(message.Approval, message.Event, recipient);
            return new NewDelivery
            {
                Id = DeliveryId.Of(message.ApprovalId, message.Version, message.CreatedAt, message.Event, channel, destination),
                Event = message.Event,
                Recipient = recipient,
                Channel = channel,
                Destination = destination,
                Template = MessageTemplates.For(message.Event, asks),
                IsVoteRequest = asks,
                Note = Note,
            };
        }
    }
}
