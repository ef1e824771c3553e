namespace Approvals.Channels.Email;

public static class EmailOptionsExtensions
{
    extension(ChannelsOptions options)
    {
        public EmailOptions Email => options.Of<EmailOptions>();
    }
}
