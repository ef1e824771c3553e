using Approvals.Application.Deliveries;
using Approvals.Channels;
using Approvals.Domain.Inbox;
using Approvals.Domain.Notifications;

namespace Approvals.Web.Review;

/// <summary>One sentence about the recipients whose messages on one channel had the same result.</summary>
/// <param name="Recipients">The first recipients that the reader may know.</param>
/// <param name="Others">The number of further recipients.</param>
/// <param name="Predicate">The end of the sentence.</param>
public sealed record DeliverySummary(IReadOnlyList<string> Recipients, int Others, string Predicate, bool IsFailure)
{
    private const int MaxNamed = 8;

    /// <summary>In order of precedence, because a recipient has one delivery for each event.</summary>
    private enum Result
    {
        Notified,
        Waiting,
        Failed,
        OutOfOffice,
    }

    /// <summary>Summarizes the messages that announce the request or ask for a vote. Failures come first.</summary>
    public static IReadOnlyList<DeliverySummary> Of(IEnumerable<DeliveryRecord> deliveries) =>
    [
        .. deliveries.Where(IsRequestMessage).GroupBy(delivery => delivery.Channel, StringComparer.Ordinal)
            .OrderBy(channel => ChannelTypes.Find(channel.Key) is { SendsMessages: false })
            .ThenBy(channel => channel.Key, StringComparer.Ordinal)
            .SelectMany(channel => OfChannel(channel.Key, [.. channel])).OrderByDescending(summary => summary.IsFailure),
    ];

    private static bool IsRequestMessage(DeliveryRecord delivery) =>
        delivery is { Template: MessageTemplates.Requested or MessageTemplates.Reminder or MessageTemplates.Escalated }
        && ChannelTypes.Find(delivery.Channel) is not { IsForPeople: false }
        && (delivery.Status != DeliveryStatus.Dropped || delivery.LastError == DeliveryPlanner.OutOfOfficeReason);

    private static IEnumerable<DeliverySummary> OfChannel(string channel, List<DeliveryRecord> deliveries)
    {
        var named = deliveries.Where(delivery => delivery.Recipient is not null)
            .GroupBy(delivery => delivery.Recipient!, StringComparer.Ordinal).ToLookup(own => own.Min(ResultOf), own => own.Key);
        // Recipients whom the reader may not know cannot be matched across events, so only the latest event counts them.
        var hidden = deliveries.Where(delivery => delivery.Recipient is null)
            .GroupBy(delivery => (delivery.Event, delivery.CreatedAt)).LastOrDefault()?.ToList() ?? [];
        foreach (var result in Enum.GetValues<Result>())
        {
            var shown = named[result].Order(StringComparer.Ordinal).Take(MaxNamed).ToList();
            var count = named[result].Count() + hidden.Count(delivery => ResultOf(delivery) == result);
            var predicate = PredicateOf(result, channel, isPlural: count > 1 || shown.Contains(InboxRow.Anyone));
            if (count > 0)
                yield return new DeliverySummary(shown, count - shown.Count, predicate, result == Result.Failed);
        }
    }

    private static Result ResultOf(DeliveryRecord delivery) => delivery.Status switch
    {
        DeliveryStatus.Sent or DeliveryStatus.Read => Result.Notified,
        DeliveryStatus.Pending => Result.Waiting,
        DeliveryStatus.Failed => Result.Failed,
        _ => Result.OutOfOffice,
    };

    private static string PredicateOf(Result result, string channel, bool isPlural)
    {
        var was = isPlural ? "were" : "was";
        var way = ChannelTypes.Find(channel)?.Phrase ?? $"in {channel}";
        return result switch
        {
            Result.Notified => $"{was} notified {way}.",
            Result.Waiting => $"{(isPlural ? "have" : "has")} not been notified {way} yet.",
            Result.Failed => $"could not be notified {way}.",
            _ => $"{was} out of office and not notified {way}.",
        };
    }
}
