namespace Approvals.Channels.Slack;

public static class SlackOptionsExtensions
{
    extension(ChannelsOptions options)
    {
        public SlackOptions Slack => options.Of<SlackOptions>();
    }
}
