using Approvals.Channels.Templates;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Teams;

public sealed class TeamsChannelType : ChatChannelType
{
    public const string ChannelName = "teams";

    public static TemplatePart Json { get; } = new(ChannelName, "json", new TeamsSyntax());

    public override string Name => ChannelName;

    public override string Label => "Teams";

    public override IReadOnlyList<TemplatePart> TemplateParts => [Json];

    public override IReadOnlyList<SettingDescription> Settings =>
        [new("Channels:Teams:WebhookUrl", "The URL of a Microsoft Teams workflow that accepts calls from anyone.")];

    public override IReadOnlyList<SettingDescription> GroupSettings =>
        [new($"Channels:Groups:NAME:{GroupKey}", "The Microsoft Teams workflow that receives the group's notifications.")];

    protected override string GroupKey => "TeamsWebhookUrl";

    public override object ReadSettings(ISettingsSection channels) =>
        new TeamsOptions { WebhookUrl = channels.Section("Teams").SecretUrl(nameof(TeamsOptions.WebhookUrl)) };

    public override ChatWebhooks WebhooksOf(ChannelsOptions options) => options.Of<TeamsOptions>().Webhooks(GroupUrlsOf(options));

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        if (IsConfigured(options))
            services.AddSingleton<IChannel>(provider => ActivatorUtilities.CreateInstance<TeamsChannel>(provider, WebhooksOf(options)));
    }
}
