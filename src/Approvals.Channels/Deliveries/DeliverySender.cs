using System.Diagnostics;
using Akka.Actor;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;

namespace Approvals.Channels.Deliveries;

/// <summary>Sends one delivery once, together with the deliveries that are joined with it, writes the outcome and stops.</summary>
internal sealed class DeliverySender : ReceiveActor
{
    private readonly IChannel channel;
    private readonly PoolServices services;
    private readonly LeaseTerms terms;

    /// <param name="terms">
    /// The terms with which the delivery was leased. The sender stops when the lease ends, because another node may send the delivery from then on.
    /// </param>
    public DeliverySender(IChannel channel, PoolServices services, LeaseTerms terms)
    {
        (this.channel, this.services, this.terms) = (channel, services, terms);
        Receive<LeasedDelivery>(delivery =>
        {
            SetReceiveTimeout(terms.Lease);
            _ = SendAsync(delivery, Context.Parent, Self).PipeTo(Self, success: () => PoisonPill.Instance);
        });
        Receive<Status.Failure>(failure => throw new InvalidOperationException("The delivery was not carried out.", failure.Cause));
        Receive<ReceiveTimeout>(_ => throw new TimeoutException($"The delivery took more than {terms.Lease.TotalSeconds} s."));
    }

    /// <summary>Tells the pool the result of the attempt.</summary>
    public sealed record Answered(SendResult Result);

    private async Task SendAsync(LeasedDelivery first, IActorRef pool, IActorRef self)
    {
        var others = first.IsHeld || first.Digest is not null ? await JoinedAsync(first) : [];
        var (at, started) = (services.Clock.Now, services.Time.GetTimestamp());
        using var span = DeliveryTraces.Start(first);
        var result = await TryAsync(Compose(first, others) with { TimeZone = await TimeZoneOfAsync(first) });
        span?.SetTag("delivery.result", result.GetType().Name);
        var duration = services.Time.GetElapsedTime(started);
        pool.Tell(new Answered(result), self);
        var address = result is SendResult.GiveUp { DisablesDestination: true } ? OutcomeRules.DigestOfAddress(channel, first.Destination) : null;
        await services.Outcomes.WriteAsync([.. others.Prepend(first).Select(delivery => services.Rules.Of(delivery, result, at, duration) with { DisabledAddress = address })]);
    }

    /// <summary>Leases the other deliveries for the same message and drops those that became obsolete.</summary>
    private async Task<IReadOnlyList<LeasedDelivery>> JoinedAsync(LeasedDelivery first)
    {
        var joined = await services.Queue.LeaseDigestAsync(first, terms, services.Options.Digest.Most - 1, CancellationToken.None);
        var outcomes = joined.Select(delivery => services.Rules.OutcomeWithoutSending(delivery, channel)).OfType<DeliveryOutcome>().ToList();
        if (outcomes.Count > 0)
            await services.Outcomes.WriteAsync(outcomes);
        return [.. joined.ExceptBy(outcomes.Select(outcome => outcome.Delivery.Id), delivery => delivery.Id)];
    }

    private async Task<SendResult> TryAsync(OutgoingMessage message)
    {
        var limit = services.Options.Delivery.SendTimeout;
        using var timeout = new CancellationTokenSource(limit, services.Time);
        try
        {
            // Because a channel may ignore its token, we stop waiting for it some time after the token is cancelled.
            return await channel.SendAsync(message, timeout.Token).WaitAsync(limit * 1.2, services.Time);
        }
        catch (Exception failure) when (timeout.IsCancellationRequested || failure is TimeoutException)
        {
            return new SendResult.TryLater($"No answer within {limit.TotalSeconds:0.#} s.");
        }
        catch (Exception failure)
        {
            return new SendResult.TryLater(failure.Message) { IsOutage = HttpRetry.IsOutage(failure) };
        }
    }

    /// <summary>A message is worth more than its time zone, so one that cannot be read is left out.</summary>
    private async Task<TimeZoneInfo> TimeZoneOfAsync(LeasedDelivery delivery)
    {
        if (!Principal.TryParse(delivery.Recipient, out var person) || !person.IsUser || services.Rules.IsForEverybody(delivery))
            return TimeZoneInfo.Utc;
        try
        {
            return LocalTime.Zone((await services.Preferences.FindAsync(person, CancellationToken.None)).TimeZone) ?? TimeZoneInfo.Utc;
        }
        catch (JournalException)
        {
            return TimeZoneInfo.Utc;
        }
    }

    private OutgoingMessage Compose(LeasedDelivery first, IReadOnlyList<LeasedDelivery> others)
    {
        if (others.Count == 0)
            return Message(first) with { Id = first.Digest ?? first.Id };
        var parts = others.Prepend(first).OrderBy(delivery => delivery.CreatedAt).ThenBy(delivery => delivery.Version).Select(Message).ToList();
        return parts[^1] with { Id = first.Digest ?? first.Id, Resend = first.AttemptsBefore, Template = MessageTemplates.Digest, Reference = null, Digest = parts };
    }

    private OutgoingMessage Message(LeasedDelivery delivery) => new()
    {
        Id = delivery.Id,
        ApprovalId = delivery.ApprovalId,
        Version = delivery.Version,
        Event = delivery.Event,
        Template = delivery.Template,
        Recipient = delivery.Recipient,
        Destination = delivery.Destination,
        Approval = delivery.Approval,
        Reference = delivery.Reference,
        Digest = [],
        Note = delivery.Note,
        UpdateOnly = delivery.UpdateOnly,
        IsVoteRequest = services.Rules.IsVoteRequest(delivery),
        Resend = delivery.AttemptsBefore,
        EventAt = delivery.UpdateOnly ? null : delivery.CreatedAt,
    };
}

/// <summary>The spans of attempts to send.</summary>
internal static class DeliveryTraces
{
    private static readonly ActivitySource Source = new(DeliveryMetrics.MeterName);

    /// <summary>
    /// Begins the span of one attempt, in the trace of the requester. HTTP clients pass it on as <c>traceparent</c>, so it is also created when only
    /// the requester records traces.
    /// </summary>
    /// <returns>Null when neither the requester nor this service records traces.</returns>
    public static Activity? Start(LeasedDelivery delivery)
    {
        var sent = delivery.Approval.Request.TraceParent;
        var isTraced = ActivityContext.TryParse(sent, null, isRemote: true, out var requester);
        if (Source.HasListeners() && Source.StartActivity("deliver " + delivery.Channel, ActivityKind.Producer, requester) is { } span)
            return span.SetTag("approval.id", delivery.ApprovalId.ToString()).SetTag("delivery.id", delivery.Id.ToString()).SetTag("delivery.event", delivery.Event.ToString());
        return isTraced ? new Activity("deliver").SetParentId(sent!).Start() : null;
    }
}
