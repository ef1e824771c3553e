using Approvals.Domain.Principals;

namespace Approvals.Channels.Slack;

/// <summary>The destinations in Slack as texts: <c>dm:ADDRESS</c>, <c>channel:NAME</c> or <c>webhook</c>.</summary>
internal static class SlackDestination
{
    public const string Webhook = "webhook";

    /// <summary>Stands before the address of a person.</summary>
    public const string Person = "dm:";
    private const string Shared = "channel:";

    /// <summary>
    /// The destination of a recipient: a person's own conversation, a group's channel, or else the common channel or the channel of the webhook.
    /// </summary>
    public static IReadOnlyList<string> Of(Recipient recipient, SlackOptions options)
    {
        if (recipient.Endpoint is not null)
            return [];
        if (options.BotToken is not null)
        {
            if (recipient.Mail is { } address)
                return [Person + address];
            if (recipient.Principal?.Kind == PrincipalKind.Group && recipient.Group?.AddressesOn(SlackChannelType.ChannelName) is [var own])
                return [Shared + own];
            if (options.Channel is { } common)
                return [Shared + common];
        }

        return options.WebhookUrl is not null ? [Webhook] : [];
    }

    public static string? AddressIn(string destination) => After(Person, destination);

    public static string? ChannelIn(string destination) => After(Shared, destination);

    private static string? After(string prefix, string text) => text.StartsWith(prefix, StringComparison.Ordinal) ? text[prefix.Length..] : null;
}
