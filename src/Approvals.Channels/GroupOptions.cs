using Approvals.Domain.Principals;

namespace Approvals.Channels;

/// <summary>The section <c>Channels:Groups:NAME</c>: where the channels reach a group.</summary>
public sealed class GroupOptions
{
    /// <summary>The mail addresses of the group.</summary>
    public IReadOnlyList<string> Emails { get; init; } = [];

    /// <summary>The Slack channel of the group; null: none.</summary>
    public string? SlackChannel { get; init; }

    /// <summary>The Teams workflow of the group; null: the shared one.</summary>
    public Uri? TeamsWebhookUrl { get; init; }

    /// <summary>The Discord webhook of the group; null: the shared one.</summary>
    public Uri? DiscordWebhookUrl { get; init; }

    /// <summary>Members who are also notified one by one, over their own channels.</summary>
    public IReadOnlyList<Principal> Users { get; init; } = [];

    /// <summary>True if the group has a destination on the channel that is not just the channel's fallback.</summary>
    public bool HasAddressFor(string channel) => channel switch
    {
        "email" => Emails.Count > 0,
        "slack" => SlackChannel is not null,
        "teams" => TeamsWebhookUrl is not null,
        "discord" => DiscordWebhookUrl is not null,
        _ => false,
    };
}
