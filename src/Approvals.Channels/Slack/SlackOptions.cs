namespace Approvals.Channels.Slack;

/// <summary>The section <c>Channels:Slack</c>: how the service posts to Slack, and whether people can vote there.</summary>
public sealed class SlackOptions
{
    public Uri? WebhookUrl { get; init; }

    public string? BotToken { get; init; }

    /// <summary>The app-level token for Socket Mode.</summary>
    public string? AppToken { get; init; }

    public string? SigningSecret { get; init; }

    /// <summary>The Slack channel for recipients who have no conversation or channel of their own.</summary>
    public string? Channel { get; init; }

    public Uri BaseUrl { get; init; } = new("https://slack.com/api/");

    /// <summary>
    /// True: all members of the workspace except guests have the role approver, whatever their tokens say, so they may also vote where anyone with
    /// that role may vote. False: a Slack user may vote only on requests that name the user or a group from the user's newest token.
    /// </summary>
    public bool MembersAreApprovers { get; init; }

    public bool IsConfigured => BotToken is not null || WebhookUrl is not null;

    /// <summary>
    /// Whether messages have buttons. Clicks arrive through Socket Mode or in signed calls, and the bot token is needed to ask Slack who
    /// pressed the button.
    /// </summary>
    public bool TakesDecisions => BotToken is not null && (SigningSecret ?? AppToken) is not null;
}
