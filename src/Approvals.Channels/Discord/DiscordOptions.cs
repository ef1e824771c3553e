using Approvals.Domain.Principals;

namespace Approvals.Channels.Discord;

/// <summary>The section <c>Channels:Discord</c>.</summary>
public sealed class DiscordOptions
{
    /// <summary>
    /// The address that Discord shows for the webhook of a channel. An address that ends in <c>?thread_id=ID</c> posts to that thread.
    /// </summary>
    public Uri? WebhookUrl { get; init; }

    /// <summary>The shared webhook together with the webhooks of groups.</summary>
    public ChatWebhooks Webhooks(IReadOnlyDictionary<Principal, Uri>? groups = null) => new("webhook", WebhookUrl, groups);
}
