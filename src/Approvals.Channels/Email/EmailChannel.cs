using System.Buffers;
using Approvals.Channels.Minimal;
using Approvals.Channels.Templates;

namespace Approvals.Channels.Email;

/// <summary>Notifies people by mail. All mails about one approval form one conversation.</summary>
public sealed class EmailChannel(
    IMailTransport transport, TemplateStore templates, PublicLinks links, ConfirmLinkIssuer confirming, EmailOptions options, ChannelsOptions channels) : IAnnouncementChannel
{
    private readonly EmailContent content = new(templates, links, channels);

    public string Name => EmailChannelType.ChannelName;

    /// <summary>
    /// The number of sessions with the mail server, because a mail that waits for a session would use up <c>Channels:Delivery:SendTimeout</c>.
    /// </summary>
    public int? Concurrency => options.Connections;

    public IReadOnlyList<string> DestinationsOf(Recipient recipient) =>
        recipient.Group?.AddressesOn(Name) is { Count: > 0 } emails ? emails : recipient.Mail is { } address ? [address] : [];

    public async Task<SendResult> SendAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        // Because a mail cannot be changed, we send nothing. The page behind its link shows the current state.
        if (message.UpdateOnly)
            return new SendResult.Delivered(message.Reference);
        return RefusalOf(message.Destination) ?? await SendAsync(await MailOfAsync(message, cancellationToken), cancellationToken);
    }

    public async Task<SendResult> SendAnnouncementAsync(OutgoingAnnouncement announcement, CancellationToken cancellationToken) =>
        RefusalOf(announcement.Destination) ?? await SendAsync(EmailAnnouncement.Write(announcement, links.Domain), cancellationToken);

    private SendResult.GiveUp? RefusalOf(string address) => options.AllowedDomains?.Contains(address) == false
        ? new SendResult.GiveUp($"Cannot send email to {address}: the domain is not in Channels:Email:AllowedDomains.")
        : null;

    private async Task<SendResult> SendAsync(Mail mail, CancellationToken cancellationToken)
    {
        try
        {
            await transport.SendAsync(mail, cancellationToken);
            return new SendResult.Delivered(mail.MessageId);
        }
        catch (MailRefusedException refused)
        {
            return SmtpStatusClassifier.Classify(refused);
        }
    }

    private async Task<Mail> MailOfAsync(OutgoingMessage message, CancellationToken cancellationToken)
    {
        var confirm = message.IsMinimal ? null : await confirming.IssueAsync(message, cancellationToken);
        var (subject, text, html) = MinimalMessage.Render(
            message, links, EmailMinimalMessage.Write, () => content.Write(message, confirm, cancellationToken));
        // Because many mail servers drop a mail whose Message-Id they have seen, only automatic repeats keep it.
        var resend = message.Resend > 0 ? $".{message.Resend}" : "";
        return new Mail($"<{message.Id:N}{resend}@{links.Domain}>", message.Destination, subject)
        {
            Text = text,
            Html = html,
            References = ThreadOf(message),
            Preferences = links.Preferences,
        };
    }

    /// <summary>
    /// The references of a mail. All mails about an approval refer to the same id, which no mail has, because mail programs group mails with a common
    /// reference, in whatever order they arrive.
    /// </summary>
    private string[] ThreadOf(OutgoingMessage message)
    {
        if (message.Digest.Count > 0)
            return [];
        var root = $"<approval.{message.ApprovalId:N}@{links.Domain}>";
        return message.Reference is { } earlier && MailIds.IsMessageId(earlier) ? [root, earlier] : [root];
    }
}

/// <summary>Checks the Message-Id of mails.</summary>
internal static class MailIds
{
    private static readonly SearchValues<char> Breaking = SearchValues.Create("<> \r\n\t");

    /// <summary>Whether the text is one Message-Id in angle brackets. It has no spaces and no line breaks, so it cannot add another header.</summary>
    public static bool IsMessageId(string text) =>
        text.Length is > 2 and < 200 && text[0] == '<' && text[^1] == '>' && !text.AsSpan(1, text.Length - 2).ContainsAny(Breaking);
}
