namespace Approvals.Channels.Webhook;

public static class WebhookOptionsExtensions
{
    extension(ChannelsOptions options)
    {
        public WebhookOptions Webhook => options.Of<WebhookOptions>();
    }
}
