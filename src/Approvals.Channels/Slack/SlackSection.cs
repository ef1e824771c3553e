namespace Approvals.Channels.Slack;

/// <summary>Reads the section <c>Channels:Slack</c>.</summary>
internal static class SlackSection
{
    public static SlackOptions Read(ISettingsSection section)
    {
        var options = new SlackOptions
        {
            WebhookUrl = section.SecretUrl(nameof(SlackOptions.WebhookUrl)),
            BotToken = section.Secret(nameof(SlackOptions.BotToken)),
            AppToken = section.Secret(nameof(SlackOptions.AppToken))?.Trim(),
            SigningSecret = section.Secret(nameof(SlackOptions.SigningSecret)),
            Channel = section.Text(nameof(SlackOptions.Channel)),
            BaseUrl = section.Url(nameof(SlackOptions.BaseUrl)) ?? new SlackOptions().BaseUrl,
            MembersAreApprovers = section.Flag(nameof(SlackOptions.MembersAreApprovers)) ?? false,
        };
        if (options.AppToken?.StartsWith("xapp-", StringComparison.Ordinal) == false)
            section.AddError(nameof(SlackOptions.AppToken), "must be an app-level token, which starts with xapp-");
        if (options is { AppToken: not null, BotToken: null })
            section.AddError(nameof(SlackOptions.BotToken), "is missing. It is required when Channels:Slack:AppToken is set");
        return options;
    }
}
