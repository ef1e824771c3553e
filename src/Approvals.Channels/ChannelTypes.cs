namespace Approvals.Channels;

/// <summary>The list of channels. Shared code learns everything else about a channel from its <see cref="ChannelType"/>.</summary>
public static class ChannelTypes
{
    /// <summary>The API and the pages list the channels in this order, and fallback deliveries try them in this order.</summary>
    public static IReadOnlyList<ChannelType> All { get; } =
    [
        new Slack.SlackChannelType(),
        new Email.EmailChannelType(),
        new Webhook.WebhookChannelType(),
        new InApp.InAppChannelType(),
        new Teams.TeamsChannelType(),
        new Discord.DiscordChannelType(),
        new GitHub.GitHubChannelType(),
    ];

    /// <summary>The names that requests, preferences and settings can use, including those of channels that are not configured.</summary>
    public static IReadOnlyList<string> Names { get; } = [.. All.Where(type => type.IsSelectable).Select(type => type.Name)];

    /// <summary>The channels with <see cref="ChannelType.IsDefault"/>. Those that cannot fail come first, then the rest by name.</summary>
    public static IReadOnlyList<ChannelType> Defaults { get; } =
        [.. All.Where(type => type.IsDefault).OrderBy(type => type.SendsMessages).ThenBy(type => type.Name, StringComparer.Ordinal)];

    public static ChannelType? Find(string name) => All.FirstOrDefault(type => type.Name == name);
}
