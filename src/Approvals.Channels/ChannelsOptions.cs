using Approvals.Channels.Deliveries;
using Approvals.Channels.Discord;
using Approvals.Channels.Email;
using Approvals.Channels.Slack;
using Approvals.Channels.Teams;
using Approvals.Channels.Webhook;
using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The section <c>Channels</c>: how people and programs are notified.</summary>
public sealed class ChannelsOptions
{
    public SlackOptions Slack { get; init; } = new();

    public EmailOptions Email { get; init; } = new();

    public TeamsOptions Teams { get; init; } = new();

    public DiscordOptions Discord { get; init; } = new();

    public WebhookOptions Webhook { get; init; } = new();

    /// <summary>The destinations of each group.</summary>
    public IReadOnlyDictionary<Principal, GroupOptions> Groups { get; init; } = new Dictionary<Principal, GroupOptions>();

    public ChatWebhooks TeamsWebhooks => Teams.Webhooks(UrlsOf(group => group.TeamsWebhookUrl));

    public ChatWebhooks DiscordWebhooks => Discord.Webhooks(UrlsOf(group => group.DiscordWebhookUrl));

    /// <summary>The channels for a request that names none.</summary>
    public IReadOnlyList<string> Default { get; init; } = ["in-app"];

    /// <summary>True if <see cref="Default"/> comes from the settings.</summary>
    public bool IsDefaultSet { get; init; }

    /// <summary>
    /// Replaces <see cref="Default"/> on a database that version 0.3.0 or later created. Null if it would change nothing.
    /// </summary>
    public IReadOnlyList<string>? DefaultOfNewInstallation => IsDefaultSet ? null : (Email.IsConfigured, Slack.IsConfigured) switch
    {
        (true, true) => ["in-app", "email", "slack"],
        (true, false) => ["in-app", "email"],
        (false, true) => ["in-app", "slack"],
        _ => (IReadOnlyList<string>?)null,
    };

    /// <summary>The largest group whose members are notified individually. Zero turns member notifications off.</summary>
    public int MaxGroupRecipients { get; init; } = 50;

    /// <summary>True to offer Approve even in a message that cannot show everything about the request.</summary>
    public bool ApproveWhenTruncated { get; init; }

    public RetryOptions Retry { get; init; } = new();

    public DeliveryOptions Delivery { get; init; } = new();

    public DigestOptions Digest { get; init; } = new();

    public BreakerOptions Breaker { get; init; } = new();

    /// <summary>Rate limits by the name of the channel.</summary>
    public IReadOnlyDictionary<string, ChannelLimits> Limits { get; init; } = new Dictionary<string, ChannelLimits>(StringComparer.Ordinal);

    /// <summary>How long the database keeps finished notifications and the rights of people who have not signed in again; zero: for ever.</summary>
    public TimeSpan Retention { get; init; } = TimeSpan.FromDays(90);

    private Dictionary<Principal, Uri> UrlsOf(Func<GroupOptions, Uri?> url) =>
        Groups.Where(group => url(group.Value) is not null).ToDictionary(group => group.Key, group => url(group.Value)!);
}
