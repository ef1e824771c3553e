using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Discord;

public sealed class DiscordChannelType : ChatChannelType
{
    public const string ChannelName = "discord";

    public static TemplatePart Json { get; } = new(ChannelName, "json", new DiscordSyntax());

    public override string Name => ChannelName;

    public override string Label => "Discord";

    public override IReadOnlyList<TemplatePart> TemplateParts => [Json];

    /// <summary>An embed has at most 25 fields, and the card needs ten of them.</summary>
    public override ArtifactLimit Limit => new(3_600) { Values = 15 };

    public override IReadOnlyList<SettingDescription> Settings =>
        [new("Channels:Discord:WebhookUrl", "The URL of a Discord webhook.")];

    public override IReadOnlyList<SettingDescription> GroupSettings =>
        [new($"Channels:Groups:NAME:{GroupKey}", "The Discord webhook that receives the group's notifications.")];

    protected override string GroupKey => "DiscordWebhookUrl";

    public override object ReadSettings(ISettingsSection channels) =>
        new DiscordOptions { WebhookUrl = channels.Section("Discord").SecretUrl(nameof(DiscordOptions.WebhookUrl)) };

    public override ChatWebhooks WebhooksOf(ChannelsOptions options) => options.Of<DiscordOptions>().Webhooks(GroupUrlsOf(options));

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        if (IsConfigured(options))
            services.AddSingleton<IChannel>(provider => ActivatorUtilities.CreateInstance<DiscordChannel>(provider, WebhooksOf(options)));
    }
}
