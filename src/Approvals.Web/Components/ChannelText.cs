namespace Approvals.Web.Components;

/// <summary>The display names of the channels.</summary>
internal static class ChannelText
{
    public static string Of(string channel) => channel switch
    {
        "slack" => "Slack",
        "email" => "Email",
        "webhook" => "Webhook",
        "in-app" => "In-app",
        "teams" => "Teams",
        "discord" => "Discord",
        "github" => "GitHub",
        _ => channel,
    };
}
