using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Slack;

public sealed class SlackChannelType : ChannelType
{
    public const string ChannelName = "slack";

    public static TemplatePart Json { get; } = new(ChannelName, "json", new SlackSyntax()) { VisibleText = SlackContent.TextOf };

    public override string Name => ChannelName;

    public override string Label => "Slack";

    public override bool IsDefault => true;

    public override IReadOnlyList<TemplatePart> TemplateParts => [Json];

    /// <summary>The text of a section has at most 3,000 characters.</summary>
    public override ArtifactLimit Limit => new(ArtifactLimit.UsualCharacters) { Warning = 2_900 };

    public override string SettingsTable => "slack";

    public override IReadOnlyList<SettingDescription> Settings =>
    [
        new("Channels:Slack:BotToken", "The bot token of your Slack app (`xoxb-…`)."),
        new("Channels:Slack:AppToken",
            "The app-level token of your Slack app (`xapp-…`). "
            + "Setting it enables voting buttons through Socket Mode, which needs no public URL."),
        new("Channels:Slack:SigningSecret",
            "The signing secret of your Slack app. Setting it enables voting buttons through a public request URL."),
        new("Channels:Slack:Channel", "The fallback channel for recipients who have no direct message or group channel."),
        new("Channels:Slack:WebhookUrl",
            "An incoming webhook URL to use instead of a bot token. It posts to one channel, without buttons or message updates."),
        new("Channels:Slack:BaseUrl", "The base URL of the Slack API.", "https://slack.com/api/"),
        new("Channels:Slack:MembersAreApprovers",
            "Gives every workspace member, except guests, the approver role when voting in Slack.", "false"),
    ];

    public override IReadOnlyList<SettingDescription> GroupSettings =>
        [new("Channels:Groups:NAME:SlackChannel", "The Slack channel that receives the group's notifications.")];

    public override string TestMessageSetting => "Channels:Slack:BotToken";

    public override object ReadSettings(ISettingsSection channels) => SlackSection.Read(channels.Section("Slack"));

    public override IReadOnlyList<string> ReadGroupAddresses(ISettingsSection group) => group.Text("SlackChannel") is { } own ? [own] : [];

    public override bool IsConfigured(ChannelsOptions options) => options.Slack.IsConfigured;

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        var slack = options.Slack;
        // The inbound endpoints always exist and need the intake. Without a signing secret, they refuse all calls.
        services.AddSingleton(slack).AddSingleton<SlackInteractionQueue>().AddSingleton<SlackIntake>();
        if (!slack.IsConfigured)
            return;
        services.AddSingleton<SlackApi>().AddSingleton<SlackUserDirectory>().AddSingleton<SlackMessenger>();
        services.AddSingleton<IChannel, SlackChannel>();
        if (!slack.TakesDecisions)
            return;
        services.AddSingleton<SlackMessageUpdater>().AddSingleton<SlackInteractionHandler>().AddHostedService<SlackInteractionProcessor>();
        if (slack.AppToken is not null)
            services.AddSingleton<SlackSocketStatus>().AddHostedService<SlackSocketService>();
    }

    public override bool HasSharedDestination(ChannelsOptions options, Recipient group) =>
        SlackDestination.Of(group, options.Slack).Count > 0;

    public override IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context) => SlackChecks.Of(context);

    public override bool SendsTestMessage(ChannelCheckContext context) =>
        context.Options.Slack.BotToken is not null && !context.SendsToEmailAddress;
}
