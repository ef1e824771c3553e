using System.Diagnostics;
using Akka.Actor;
using Akka.Event;
using Approvals.Application.Deliveries;
using Approvals.Application.Journal;
using Approvals.Channels.Minimal;
using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Principals;
using Approvals.Domain.Starting;

namespace Approvals.Channels.Deliveries;

/// <summary>Sends one delivery once, together with the deliveries that are joined with it, writes the outcome and stops.</summary>
internal sealed class DeliverySender : ReceiveActor
{
    private const string LinkOnlyReason = "Only a link was sent, because the recipient's group membership or role could not be confirmed.";

    private static readonly TimeSpan MembershipRetry = TimeSpan.FromSeconds(5);

    private readonly ILoggingAdapter log = Context.GetLogger();
    private readonly IChannel channel;
    private readonly PoolServices services;
    private readonly LeaseTerms terms;
    private readonly AttemptGate.Pass pass;

    /// <param name="terms">
    /// The terms with which the delivery was leased. The sender stops when the lease ends, because another node may send the delivery from then on.
    /// </param>
    /// <param name="pass">The sender disposes it when it stops.</param>
    public DeliverySender(IChannel channel, PoolServices services, LeaseTerms terms, AttemptGate.Pass pass)
    {
        (this.channel, this.services, this.terms, this.pass) = (channel, services, terms, pass);
        Receive<LeasedDelivery>(delivery =>
        {
            SetReceiveTimeout(terms.Lease);
            _ = SendAsync(delivery, Context.Parent, Self).PipeTo(Self, success: () => PoisonPill.Instance);
        });
        Receive<LeaseRenewed>(_ => SetReceiveTimeout(terms.Lease));
        Receive<Status.Failure>(failure => throw new InvalidOperationException("The delivery could not be processed.", failure.Cause));
        Receive<ReceiveTimeout>(_ => throw new TimeoutException($"The delivery timed out after {terms.Lease.TotalSeconds} s."));
    }

    /// <summary>Tells the pool the result of the attempt.</summary>
    public sealed record Answered(SendResult Result);

    /// <summary>Because a channel may ignore its token, we stop waiting for it some time after the token is cancelled.</summary>
    private TimeSpan LongestAttempt => services.Options.Delivery.SendTimeout * 1.2;

    protected override void PostStop() => pass.Dispose();

    private async Task SendAsync(LeasedDelivery first, IActorRef pool, IActorRef self)
    {
        IReadOnlyList<LeasedDelivery> deliveries = [first, .. first.IsHeld || first.Digest is not null ? await JoinedAsync(first) : []];
        // The first delivery was leased before it became part of the digest.
        if (deliveries.Count > 1)
            deliveries = [first with { Digest = first.Digest ?? first.Id }, .. deliveries.Skip(1)];
        if (await CheckMembersAsync(deliveries) is not { } members)
            return;
        if (members.Count > 0)
            deliveries = await DropFormerMembersAsync(deliveries, members);
        deliveries = await FailOutsidersAsync(deliveries);
        if (deliveries.Count == 0)
            return;
        Attempt attempt;
        if (deliveries.All(delivery => services.Crashes.IsolationOf(delivery) == Isolation.None))
        {
            attempt = await AttemptAsync(deliveries, members);
        }
        else
        {
            var suspect = new SuspectAttempt(services, terms, pass, deliveries);
            if (await suspect.PrepareAsync(channel) is not { } isAlone)
            {
                await services.Outcomes.WriteAsync([.. suspect.Deliveries.Select(CrashRules.Postponed)]);
                return;
            }

            self.Tell(LeaseRenewed.Instance);
            log.Info("Sending delivery {0} for approval {1} via {2} as a suspect because it may have crashed a node", first.Id, first.ApprovalId, channel.Name);
            var prepared = suspect.Deliveries;
            attempt = await suspect.RunAsync(() => AttemptAsync(prepared, members), isAlone, LongestAttempt);
            deliveries = suspect.Deliveries;
        }

        pool.Tell(new Answered(attempt.Result), self);
        var address = attempt.Result is SendResult.GiveUp { DisablesDestination: true } ? OutcomeRules.DigestOfAddress(channel, first.Destination) : null;
        await services.Outcomes.WriteAsync(
            [.. deliveries.Select(delivery => services.Rules.Of(delivery, attempt.Result, attempt.At, attempt.Duration, attempt.MinimalReason) with { DisabledAddress = address })]);
    }

    /// <returns>Null if the database is unavailable. The deliveries are then postponed, because nothing may be sent unchecked.</returns>
    private async Task<IReadOnlyDictionary<Guid, MemberAccess>?> CheckMembersAsync(IReadOnlyList<LeasedDelivery> deliveries)
    {
        try
        {
            return await services.Members.CheckAsync(deliveries, CancellationToken.None);
        }
        catch (JournalException)
        {
            await PostponeAsync(deliveries);
            return null;
        }
    }

    /// <returns>The deliveries that remain to be sent. If the database is unavailable, all are postponed.</returns>
    private async Task<IReadOnlyList<LeasedDelivery>> FailOutsidersAsync(IReadOnlyList<LeasedDelivery> deliveries)
    {
        if (!channel.IsForPeople || services.AddedRecipients is not { } added)
            return deliveries;
        var outcomes = new List<DeliveryOutcome>();
        try
        {
            foreach (var delivery in deliveries)
            {
                if (await added.FindRefusalAsync(delivery, CancellationToken.None) is { } refusal)
                    outcomes.Add(services.Rules.Of(delivery, refusal, delivery.DatabaseTime, TimeSpan.Zero));
            }
        }
        catch (JournalException)
        {
            await PostponeAsync(deliveries);
            return [];
        }

        return await FinishAsync(deliveries, outcomes);
    }

    private async Task PostponeAsync(IReadOnlyList<LeasedDelivery> deliveries) => await services.Outcomes.WriteAsync(
        [.. deliveries.Select(delivery => CrashRules.Postponed(delivery) with { After = MembershipRetry })]);

    /// <returns>The deliveries that remain to be sent.</returns>
    private async Task<IReadOnlyList<LeasedDelivery>> DropFormerMembersAsync(
        IReadOnlyList<LeasedDelivery> deliveries, IReadOnlyDictionary<Guid, MemberAccess> members)
    {
        var outcomes = deliveries.Select(delivery => OutcomeRules.OutcomeForMember(delivery, members.GetValueOrDefault(delivery.Id)))
            .OfType<DeliveryOutcome>().ToList();
        return await FinishAsync(deliveries, outcomes);
    }

    /// <summary>Writes the outcomes, and returns the deliveries that have none.</summary>
    private async Task<IReadOnlyList<LeasedDelivery>> FinishAsync(IReadOnlyList<LeasedDelivery> deliveries, List<DeliveryOutcome> outcomes)
    {
        if (outcomes.Count > 0)
            await services.Outcomes.WriteAsync(outcomes);
        return [.. deliveries.ExceptBy(outcomes.Select(outcome => outcome.Delivery.Id), delivery => delivery.Id)];
    }

    /// <summary>Sends the message. A renderer that throws would throw again at every retry, so the minimal message follows immediately.</summary>
    private async Task<Attempt> AttemptAsync(IReadOnlyList<LeasedDelivery> deliveries, IReadOnlyDictionary<Guid, MemberAccess> members)
    {
        var first = deliveries[0];
        var (at, started) = (services.Clock.Now, services.Time.GetTimestamp());
        if (first.Event == NotificationKind.Notice)
        {
            var sent = await TryAsync(cancellationToken => services.Announcements.SendAsync(first, channel, cancellationToken));
            return new Attempt(sent, at, services.Time.GetElapsedTime(started), MinimalReason: null);
        }

        using var span = DeliveryTraces.Start(first);
        var minimalReason = deliveries.Any(services.Crashes.NeedsMinimalMessage) ? CrashRules.MinimalReason : null;
        var isLinkOnly = deliveries.Any(delivery => members.GetValueOrDefault(delivery.Id) is { SeesContent: false });
        var message = Compose(first, [.. deliveries.Skip(1)], members) with
        {
            TimeZone = await TimeZoneOfAsync(first),
            IsMinimal = isLinkOnly || minimalReason is not null,
        };
        if (channel.IsForPeople && !message.IsMinimal)
            message = await message.WithDisplayNamesAsync(services.DisplayNames, CancellationToken.None);
        if (minimalReason is not null)
            log.Warning("Sending delivery {0} for approval {1} via {2} without details because the full message crashed a node", first.Id, first.ApprovalId, channel.Name);
        var result = await TryAsync(async cancellationToken =>
        {
            message = await WithFactsAsync(message, first, cancellationToken);
            if (WaitsForFreeze(message))
                return SendResult.Frozen;
            if (channel.IsForPeople)
                message = WithoutLinks(message, await services.Members.FindUnreadableAsync(deliveries, cancellationToken));
            if (channel.IsForPeople && !message.IsMinimal)
            {
                message = await message.WithNoticesAsync(services.RequestNotices, cancellationToken);
                message = await message.WithForecastAsync(services.Forecasts, cancellationToken);
            }

            try
            {
                return await channel.SendAsync(message, cancellationToken);
            }
            catch (RenderingException failure)
            {
                log.Error(failure, "Sending delivery {0} for approval {1} via {2} without details because the full message could not be rendered", first.Id, first.ApprovalId, channel.Name);
                minimalReason = $"The message was sent without details, because the full message could not be rendered: {failure.Message}";
                return await channel.SendAsync(message with { IsMinimal = true }, cancellationToken);
            }
        });
        span?.SetTag("delivery.result", result.GetType().Name);
        // Without a reference the message is never updated, so it never gets the request's content.
        if (isLinkOnly && result is SendResult.Delivered delivered)
            result = delivered with { Reference = null };
        return new Attempt(result, at, services.Time.GetElapsedTime(started), minimalReason ?? (isLinkOnly ? LinkOnlyReason : null));
    }

    private static bool WaitsForFreeze(OutgoingMessage message) =>
        message is { Approval: Approval.Decided { IsUnused: true } approval, StartFacts: { } facts }
        && StartRules.Judge(approval, facts, message.Now) is StartVerdict.Wait;

    /// <summary>A program acts on an approval, so its message needs the stored freezes and group. The cache is enough for text.</summary>
    private async Task<OutgoingMessage> WithFactsAsync(
        OutgoingMessage message, LeasedDelivery delivery, CancellationToken cancellationToken)
    {
        if (services.Freezes is not { } cache)
            return message;

        var startsAction = !channel.IsForPeople && message.Approval is Approval.Decided { Decision.Outcome: Outcome.Approved };
        var freezes = startsAction ? await cache.ReadAsync(cancellationToken) : cache.Current;
        var group = await FindGroupAsync(message.Approval, startsAction, cancellationToken);
        List<OutgoingMessage> digest = [];
        foreach (var item in message.Digest)
        {
            var itemGroup = await FindGroupAsync(item.Approval, startsAction: false, cancellationToken);
            digest.Add(item with { Approval = item.Approval.Under(freezes) with { Group = itemGroup } });
        }

        var restoredAt = (delivery.Approval as Approval.Decided)?.RestoredAt;
        return message with
        {
            Approval = message.Approval.Under(freezes) with { Group = group },
            StartFacts = startsAction ? new StartFacts(freezes, group, delivery.CollectedBy, restoredAt) : null,
            Now = services.Clock.Now,
            Digest = digest,
        };
    }

    /// <summary>The heading of a pending request has a mark if the request goes back, which only its group shows.</summary>
    private async Task<StartGroup?> FindGroupAsync(Approval approval, bool startsAction, CancellationToken cancellationToken)
    {
        var isNeeded = startsAction || (channel.IsForPeople && approval is Approval.Pending && Baseline.MustBeReadFor(approval));
        return isNeeded && services.Groups is { } groups ? await groups.FindAsync(approval, cancellationToken) : null;
    }

    /// <summary>Leases the other deliveries for the same message and drops those that became obsolete.</summary>
    private async Task<IReadOnlyList<LeasedDelivery>> JoinedAsync(LeasedDelivery first)
    {
        var joined = await services.Queue.LeaseDigestAsync(first, terms, services.Options.Digest.Most - 1, CancellationToken.None);
        var outcomes = joined.Select(delivery => services.OutcomeWithoutSending(delivery, channel, log)).OfType<DeliveryOutcome>().ToList();
        if (outcomes.Count > 0)
            await services.Outcomes.WriteAsync(outcomes);
        return [.. joined.ExceptBy(outcomes.Select(outcome => outcome.Delivery.Id), delivery => delivery.Id)];
    }

    private async Task<SendResult> TryAsync(Func<CancellationToken, Task<SendResult>> send)
    {
        var limit = services.Options.Delivery.SendTimeout;
        using var timeout = new CancellationTokenSource(limit, services.Time);
        try
        {
            return await send(timeout.Token).WaitAsync(LongestAttempt, services.Time);
        }
        catch (Exception failure) when (timeout.IsCancellationRequested || failure is TimeoutException)
        {
            return new SendResult.TryLater($"No response within {limit.TotalSeconds:0.#} s.");
        }
        catch (Exception failure)
        {
            return new SendResult.TryLater(failure.Message) { IsOutage = HttpRetry.IsOutage(failure) };
        }
    }

    /// <summary>A message is worth more than its time zone, so one that cannot be read is left out.</summary>
    private async Task<NamedTimeZone> TimeZoneOfAsync(LeasedDelivery delivery)
    {
        if (!Principal.TryParse(delivery.Recipient, out var person) || !person.IsUser || services.Rules.IsForEverybody(delivery))
            return NamedTimeZone.Utc;
        try
        {
            return LocalTime.Zone((await services.Preferences.FindAsync(person, CancellationToken.None)).TimeZone) ?? NamedTimeZone.Utc;
        }
        catch (JournalException)
        {
            return NamedTimeZone.Utc;
        }
    }

    private static OutgoingMessage WithoutLinks(OutgoingMessage message, IReadOnlyList<Guid> unreadable) => message with
    {
        CanOpen = !unreadable.Contains(message.ApprovalId),
        Digest = [.. message.Digest.Select(item => WithoutLinks(item, unreadable))],
    };

    private OutgoingMessage Compose(
        LeasedDelivery first, IReadOnlyList<LeasedDelivery> others, IReadOnlyDictionary<Guid, MemberAccess> members)
    {
        OutgoingMessage Message(LeasedDelivery delivery) => MessageOf(delivery, members.GetValueOrDefault(delivery.Id));
        if (others.Count == 0)
            return Message(first) with { Id = first.Digest ?? first.Id };
        var parts = others.Prepend(first).OrderBy(delivery => delivery.CreatedAt).ThenBy(delivery => delivery.Version).Select(Message).ToList();
        return parts[^1] with { Id = first.Digest ?? first.Id, Resend = first.AttemptsBefore, Template = MessageTemplates.Digest, Reference = null, Digest = parts };
    }

    private OutgoingMessage MessageOf(LeasedDelivery delivery, MemberAccess? access) => new()
    {
        Id = delivery.Id,
        ApprovalId = delivery.ApprovalId,
        Version = delivery.Version,
        Event = delivery.Event,
        Template = delivery.Template,
        Recipient = delivery.Recipient,
        Destination = delivery.Destination,
        Approval = delivery.Approval!,
        Now = services.Clock.Now,
        Reference = delivery.Reference,
        Digest = [],
        Note = delivery.Note,
        UpdateOnly = delivery.UpdateOnly,
        IsVoteRequest = access?.CanVote ?? services.Rules.IsVoteRequest(delivery),
        IsLinkOnly = access is { SeesContent: false },
        Resend = delivery.AttemptsBefore,
        EventAt = delivery.UpdateOnly ? null : delivery.CreatedAt,
    };

    /// <param name="MinimalReason">Why the minimal message was sent; null for the full message.</param>
    private sealed record Attempt(SendResult Result, DateTimeOffset At, TimeSpan Duration, string? MinimalReason);

    /// <summary>The lease starts again, because the delivery had to wait until it could run alone.</summary>
    private sealed class LeaseRenewed
    {
        public static readonly LeaseRenewed Instance = new();
    }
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
        var sent = delivery.Approval?.Request.TraceParent;
        var isTraced = ActivityContext.TryParse(sent, null, isRemote: true, out var requester);
        if (Source.HasListeners() && Source.StartActivity("deliver " + delivery.Channel, ActivityKind.Producer, requester) is { } span)
            return span.SetTag("approval.id", delivery.ApprovalId.ToString()).SetTag("delivery.id", delivery.Id.ToString()).SetTag("delivery.event", delivery.Event.ToString());
        return isTraced ? new Activity("deliver").SetParentId(sent!).Start() : null;
    }
}
