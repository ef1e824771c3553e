using Approvals.Domain.Preferences;
using Approvals.Domain.Requests;

namespace Approvals.Domain.Notifications;

/// <summary>One recipient has to be notified of one event. The dispatcher turns the notification into deliveries.</summary>
/// <param name="Version">The version of the event.</param>
/// <param name="Recipient">
/// A principal's text, <c>role:approver</c>, <c>webhook:</c> for the default webhook, <c>callback:NAME</c> for a configured webhook, or <see cref="Nobody"/>.
/// </param>
public sealed record Notification(int Version, NotificationKind Kind, string Recipient)
{
    /// <summary>Stands before the name of a configured webhook.</summary>
    public const string CallbackPrefix = "callback:";

    /// <summary>The endpoint that <c>Channels:Webhook:Url</c> configures.</summary>
    public const string DefaultWebhook = "webhook:";

    /// <summary>Nobody is notified, but there is something else to do: to correct earlier messages, or to end the requests that a new one replaces.</summary>
    public const string Nobody = "";

    /// <summary>The channels that the request names.</summary>
    public required IReadOnlyList<string> Channels { get; init; }

    public required Priority Priority { get; init; }

    /// <summary>True for a webhook. It is a program that keeps records, and not a principal.</summary>
    public static bool IsEndpoint(string recipient) => recipient == DefaultWebhook || recipient.StartsWith(CallbackPrefix, StringComparison.Ordinal);
}
