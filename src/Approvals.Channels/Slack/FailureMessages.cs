using Approvals.Domain;
using Approvals.Domain.Notifications;
using Approvals.Domain.Preferences;
using Approvals.Domain.Reporting;

namespace Approvals.Channels.Slack;

/// <summary>
/// Remembers the messages about failures in a delivery's reference, so that a later attempt can update them. They are stored as
/// <c>CHANNEL/TS/failure</c>, which <see cref="SlackReference.ListOf"/> skips.
/// </summary>
internal static class FailureMessages
{
    private const string Suffix = "/failure";

    /// <summary>Each attempt updates all of these messages, and Slack limits the rate of updates.</summary>
    private const int MaxUpdated = 10;

    public static IEnumerable<SlackReference> In(string? reference) => (reference?.Split(',') ?? [])
        .Where(entry => entry.EndsWith(Suffix, StringComparison.Ordinal))
        .Select(entry => SlackReference.Parse(entry[..^Suffix.Length]))
        .OfType<SlackReference>();

    public static string Add(string? reference, SlackReference posted)
    {
        var failures = In(reference).Append(posted).TakeLast(MaxUpdated).Select(failure => failure + Suffix);
        return string.Join(',', SlackReference.ListOf(reference).Select(card => card.ToString()).Concat(failures));
    }

    /// <summary>The content of a failure's message: the latest failure, or the request's state once a later attempt has started.</summary>
    public static OutgoingMessage PresentStateOf(OutgoingMessage message) =>
        message.Approval is Approval.Decided { CurrentResult.Outcome: ResultOutcome.Failed }
            ? message with { Event = NotificationKind.ResultReported, Template = MessageTemplates.Failed }
            : SlackMessenger.PresentStateOf(message);
}
