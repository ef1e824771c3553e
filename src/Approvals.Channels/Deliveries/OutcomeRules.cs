using System.Security.Cryptography;
using System.Text;
using Akka.Streams.Dsl;
using Approvals.Application.Deliveries;
using Approvals.Common.Text;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Deliveries;

/// <summary>The rules that determine the outcome of a leased delivery.</summary>
internal sealed class OutcomeRules(DeliveryPlanner planner, ChannelsOptions options, Random random)
{
    /// <summary>A delivery that has waited for this long was held up by its destination.</summary>
    private static readonly TimeSpan LateAfter = TimeSpan.FromSeconds(5);

    /// <summary>A message does not wait for a digest when the deadline is less than this many digest windows away.</summary>
    private const int UrgentWindows = 10;

    /// <summary>Up to this share is added to a delay, so that deliveries that failed together are not retried together.</summary>
    private const double Jitter = 0.2;

    /// <summary>How often a delivery that waits for a freeze checks it again.</summary>
    private static readonly TimeSpan FreezePoll = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan LongestDelay = TimeSpan.FromHours(24);

    /// <summary>In characters. Longer reasons are cut, because a receiver may answer with any text.</summary>
    private const int LongestReason = 1_000;

    /// <summary>The delay before the next attempt; null when there is none, because all attempts have failed.</summary>
    /// <param name="schedule">As <see cref="RetryOptions.Schedule"/>.</param>
    /// <param name="failures">The number of failed attempts, from 1.</param>
    /// <param name="retryAfter">
    /// The delay that the receiver asked for. The result is not shorter, except that more than 24 hours count as 24 hours.
    /// </param>
    /// <param name="chance">A random number in [0, 1).</param>
    public static TimeSpan? RetryDelay(IReadOnlyList<TimeSpan> schedule, int failures, TimeSpan? retryAfter, double chance)
    {
        if (failures > schedule.Count)
            return null;
        var delay = schedule[failures - 1] * (1 + Jitter * chance);
        var asked = retryAfter > LongestDelay ? LongestDelay : retryAfter ?? TimeSpan.Zero;
        return asked > delay ? asked : delay;
    }

    /// <summary>The digest of <see cref="IChannel.AddressOf"/>, because an address may contain a secret.</summary>
    public static string? DigestOfAddress(IChannel channel, string destination) =>
        channel.AddressOf(destination) is { } address ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(address))) : null;

    /// <summary>The outcome of a delivery that must not be sent; null when it must be sent.</summary>
    /// <param name="channel">Null when the channel is not configured.</param>
    public DeliveryOutcome? OutcomeWithoutSending(LeasedDelivery delivery, IChannel? channel)
    {
        if (channel is null)
            return Failed(delivery, $"The channel '{delivery.Channel}' is not configured.");
        if (delivery.DisabledBecause is { } reason && (delivery.DisabledAddress is null || delivery.DisabledAddress == DigestOfAddress(channel, delivery.Destination)))
            return Failed(delivery, $"The destination is disabled: {reason}");
        if (delivery is { UpdateOnly: true, Reference: null })
            return Dropped(delivery, "There is no earlier message to update.");
        if (delivery.Approval is null)
            return null;
        if (!delivery.UpdateOnly && NotificationRelevance.IsOutdatedFailure(delivery.Approval, delivery.Event))
            return Dropped(delivery, "A later attempt succeeded before this notification was sent.");
        var obsolete = planner.ObsoleteReason(
            channel.Name, delivery.Approval, delivery.Event, delivery.Recipient, delivery.Destination, delivery.IsVoteRequest);
        // The sender decides about a member of a group, because that needs a query.
        if (obsolete is not null && (delivery.UpdateOnly || !delivery.DependsOnMembership(planner)))
            return Dropped(delivery, obsolete);
        return IsOvertaken(delivery) ? Dropped(delivery, "The request was decided before this notification was sent.") : null;
    }

    /// <summary>The outcome of a request for a vote whose recipient cannot vote as a member; null when the delivery must be sent.</summary>
    /// <param name="access">Null if the delivery does not depend on a group.</param>
    public static DeliveryOutcome? OutcomeForMember(LeasedDelivery delivery, MemberAccess? access) =>
        access is { CanVote: false } && !delivery.UpdateOnly ? Dropped(delivery, "The recipient cannot vote on this request.") : null;

    /// <summary>
    /// Whoever knows the decision does not need late messages about earlier events, unless an operator asks to send them. Nobody is told after the decision
    /// that a stage is open or that nobody has decided yet.
    /// </summary>
    private static bool IsOvertaken(LeasedDelivery delivery)
    {
        if (delivery is not { Approval: Approval.Decided, Event: not (NotificationKind.Commented or NotificationKind.Undelivered) }
            || delivery.Event == NotificationKind.Held || NotificationRelevance.IsOutcome(delivery.Event))
            return false;
        return delivery.Event is NotificationKind.StageOpened or NotificationKind.Escalated && !Notification.IsEndpoint(delivery.Recipient)
            || !delivery.IsManualRetry && (delivery.Attempts > 0 || delivery.DatabaseTime - delivery.CreatedAt > LateAfter);
    }

    /// <summary>Whether the message asks its recipient for a vote. The update of an earlier message asks as long as the approval waits for the recipient.</summary>
    public bool IsVoteRequest(LeasedDelivery delivery) => delivery.UpdateOnly ? planner.IsAsked(delivery.Approval!, delivery.Recipient) : delivery.IsVoteRequest;

    /// <summary>Whether others than the recipient read the message too, because it goes to a place that everybody reads.</summary>
    public bool IsForEverybody(LeasedDelivery delivery) => planner.IsForEverybody(delivery.Channel, delivery.Destination);

    /// <summary>Whether a delivery may wait to be joined with others. What an operator sends again goes out at once.</summary>
    public bool MayWait(LeasedDelivery delivery, IChannel channel, DateTimeOffset now)
    {
        if (delivery.IsManualRetry || delivery.IsHeld || delivery.Digest is not null || !channel.IsForPeople || delivery.Priority >= Priority.High || delivery.UpdateOnly)
            return false;
        if (delivery.Approval?.Request.AllowsHeldMessages() == false)
            return false;
        // The recipient may be about to act on the approval.
        if (delivery.Event == NotificationKind.Revoked)
            return false;
        // A comment can be a reason to retract, which is possible only until the next vote decides the request.
        if (delivery is { Event: NotificationKind.Commented, Approval: Approval.Pending pending }
            && pending.Votes.Any(vote => vote.By.Text == delivery.Recipient))
            return false;
        // Whoever has the question in a chat learns of its decision at once.
        if (channel.CorrectsMessages && delivery is { Event: NotificationKind.Decided, Reference: not null })
            return false;
        return delivery.Approval is not Approval.Pending { Deadline: { } deadline } || deadline - now > options.Digest.Window * UrgentWindows;
    }

    /// <summary>The outcome after one attempt.</summary>
    /// <param name="minimalReason">Why the minimal message was sent, for the history of the delivery; null for the full message.</param>
    public DeliveryOutcome Of(LeasedDelivery delivery, SendResult result, DateTimeOffset at, TimeSpan took, string? minimalReason = null)
    {
        DeliveryAttempt Attempt(DeliveryStatus status, int? code = null, string? error = null) => new(at, status) { Code = code, Error = error, DurationMs = (long)took.TotalMilliseconds };
        switch (result)
        {
            case SendResult.Delivered delivered:
                return new DeliveryOutcome
                {
                    Delivery = delivery,
                    Status = DeliveryStatus.Sent,
                    Attempt = Attempt(DeliveryStatus.Sent, delivered.Code, minimalReason is null ? null : Shown(minimalReason)),
                    Reference = delivered.Reference,
                };
            case SendResult.TryLater later:
                var reason = Shown(later.Reason);
                var delay = RetryDelay(options.Retry.Schedule, delivery.Attempts + 1, later.RetryAfter, random.NextDouble());
                if (DelayWithoutAttempt(delivery, later, delay, at) is { } pause)
                    return new DeliveryOutcome { Delivery = delivery, Status = DeliveryStatus.Pending, Error = reason, After = pause, Held = delivery.IsHeld };
                var attempt = Attempt(DeliveryStatus.Failed, later.Code, reason);
                return delay is { } next
                    ? new DeliveryOutcome { Delivery = delivery, Status = DeliveryStatus.Pending, Attempt = attempt, Error = reason, After = next, Held = delivery.IsHeld }
                    : Failed(delivery, reason, attempt);
            case SendResult.GiveUp given:
                return Failed(delivery, Shown(given.Reason), Attempt(DeliveryStatus.Failed, given.Code, Shown(given.Reason))) with { Disables = given.DisablesDestination };
            default:
                throw new InvalidOperationException($"A channel returned an unexpected result: {result.GetType().Name}.");
        }
    }

    /// <summary>
    /// The delay before the next attempt if this one does not count; otherwise null. Waiting for a rate limit or for the end of an outage uses up no attempts,
    /// as waiting for the breaker does. It ends when the whole schedule would have passed, because a receiver may ask to wait for ever, or never come back.
    /// </summary>
    /// <param name="scheduled">The delay if the attempt counts; null when it would be the last one.</param>
    private TimeSpan? DelayWithoutAttempt(LeasedDelivery delivery, SendResult.TryLater later, TimeSpan? scheduled, DateTimeOffset at)
    {
        // A freeze can outlast the whole schedule.
        if (later.IsFrozen)
            return FreezePoll;
        if (at - delivery.CreatedAt >= options.Retry.Schedule.Aggregate(TimeSpan.Zero, (sum, delay) => sum + delay))
            return null;
        if (later is { IsRateLimited: true, RetryAfter: not null })
            return RetryDelay(options.Retry.Schedule, 1, later.RetryAfter, random.NextDouble());
        // The long delays of the schedule spare a receiver that refuses the message. After an outage they would only keep people waiting.
        return later.IsOutage && scheduled > options.Breaker.LongestPause ? RetryDelay([options.Breaker.LongestPause], 1, null, random.NextDouble()) : null;
    }

    /// <summary>A reason may repeat what a receiver sent, also characters that PostgreSQL cannot store.</summary>
    private static string Shown(string reason) => HiddenCharacters.MarkLine(reason.Length > LongestReason ? reason[..LongestReason] + "…" : reason);

    private static DeliveryOutcome Dropped(LeasedDelivery delivery, string reason) => new() { Delivery = delivery, Status = DeliveryStatus.Dropped, Error = reason };

    /// <summary>
    /// A failed update of an earlier message needs no replacement, because the person got that message. Before the decision, and beside its news, it does not
    /// even count as failed, because nobody has missed anything.
    /// </summary>
    private DeliveryOutcome Failed(LeasedDelivery delivery, string error, DeliveryAttempt? attempt = null)
    {
        if (delivery.UpdateOnly)
            return new DeliveryOutcome
            {
                Delivery = delivery,
                Status = NotificationRelevance.IsOutcome(delivery.Event) ? DeliveryStatus.Failed : DeliveryStatus.Dropped,
                Attempt = attempt,
                Error = error,
            };
        // An announcement already goes to every channel.
        if (delivery.Approval is null)
            return new DeliveryOutcome { Delivery = delivery, Status = DeliveryStatus.Failed, Attempt = attempt, Error = error };
        var message = new OutboxMessage
        {
            ApprovalId = delivery.ApprovalId,
            Version = delivery.Version,
            Event = delivery.Event,
            Priority = delivery.Priority,
            Channels = delivery.Approval.Request.NotifyChannels,
            Recipients = [],
            Approval = delivery.Approval,
            CreatedAt = delivery.CreatedAt,
            Now = delivery.DatabaseTime,
        };
        return new DeliveryOutcome
        {
            Delivery = delivery,
            Status = DeliveryStatus.Failed,
            Attempt = attempt,
            Error = error,
            IfAllFailed = planner.PlanAfterFailure(message, delivery.Recipient, delivery.Fallbacks, delivery.Channel),
        };
    }
}
