using System.Globalization;
using Approvals.Application.ConfirmLinks;
using Approvals.Channels.Email;
using Approvals.Channels.Templates;
using Approvals.Channels.Tests.Support;
using Approvals.Domain.Notifications;
using Approvals.Domain.Requests;
using Approvals.Testing;
using MailKit.Net.Smtp;
using Microsoft.Extensions.Logging.Abstractions;

namespace Approvals.Channels.Tests.Email;

/// <summary>The mails that the channel composes, and what it makes of the replies of servers.</summary>
public sealed class EmailTests
{
    private static readonly TemplateStore Templates = new(null, TimeProvider.System, NullLogger<TemplateStore>.Instance);

    private readonly RecordingTransport recorded = new();

    [Theory]
    [InlineData(0)]
    [InlineData(12)]
    public async Task Minimal_message_has_the_escaped_title_and_a_link_and_issues_no_confirmation_links(int digestOf)
    {
        var (message, tokens, options) = (Messages.Minimal(digestOf), new KeptTokens(), new EmailOptions { ConfirmLinks = true });
        var channel = new EmailChannel(recorded, Templates, Messages.Links, new ConfirmLinkIssuer(options, Messages.Links, tokens), options, new ChannelsOptions());

        (await channel.SendAsync(message, CancellationToken.None)).ShouldBeOfType<SendResult.Delivered>();

        var mail = recorded.Sent.ShouldHaveSingleItem();
        mail.Subject.ShouldBe(digestOf == 0 ? "Approval needed: Deploy <b>&</b> *now*" : "12 notifications");
        Messages.ShouldBeMinimal(mail.Text, message);
        Messages.ShouldBeMinimal(mail.Html, message);
        mail.Html.ShouldNotContain("<b>");
        tokens.Kept.ShouldBeEmpty();
    }

    [Fact]
    public async Task Mail_that_an_operator_sends_again_has_a_new_id_because_servers_drop_one_that_they_know()
    {
        var message = Messages.About(Messages.Pending());
        var ids = new HashSet<string?>();
        for (var resend = 0; resend < 3; resend++)
        {
            var sent = (await SendAsync(message with { Resend = resend })).ShouldBeOfType<SendResult.Delivered>();
            var id = recorded.Sent[^1].MessageId;
            id.ShouldBe(sent.Reference);
            ids.Add(id);
        }

        ids.Count.ShouldBe(3);
    }

    /// <summary>Replies as Postfix, Exim, Sendmail, qmail, Exchange, Gmail and Amazon SES write them. Those about this service are an outage.</summary>
    [Theory]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "504 5.5.2 <approvals-0>: Helo command rejected: need fully-qualified hostname")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "450 4.7.1 <a.example.com>: Helo command rejected: Host not found")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 Access denied - Invalid HELO name (See RFC2821 4.1.1.1)")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "554 5.7.1 <unknown[192.0.2.1]>: Client host rejected: Access denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "450 4.7.25 Client host rejected: cannot find your hostname, [192.0.2.1]")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "554 5.7.1 Service unavailable; Client host [192.0.2.1] blocked using zen.example.org")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.7.606 Access denied, banned sending IP [192.0.2.1]")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "553 5.7.1 <approvals@example.com>: Sender address rejected: not owned by user mailer")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.1.0 <approvals@example.com>: Sender address rejected: User unknown in local recipient table")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 Sender verify failed")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "554 5.7.1 <ann@example.net>: Relay access denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.7.1 Unable to relay")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 relay not permitted")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.7.1 <ann@example.net>... Relaying denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.7.1 Access denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "530 5.7.0 Must issue a STARTTLS command first")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 authentication required")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "503 AUTH first (#5.5.1)")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "421 4.3.2 Service shutting down")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "454 4.7.0 TLS not available due to local problem")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "451 4.3.5 Server configuration error")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "534 5.7.9 Please log in with your web browser and then try again")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "535 5.7.8 Bad credentials")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "538 5.7.11 Encryption required for requested authentication mechanism")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "550 sorry, your envelope sender is in my badmailfrom list")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "501 5.1.7 Bad sender address syntax")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "550 5.7.60 SMTP; Client does not have permissions to send as this sender")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "554 5.2.252 SendAsDenied; mailer@example.com not allowed to send as approvals@example.com")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "550 5.7.26 Your email has been blocked because the sender is unauthenticated")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "554 Message rejected: Email address is not verified.")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "550 5.4.5 Daily user sending limit exceeded")]
    public void Reply_about_this_service_is_an_outage_that_loses_no_mail(SmtpErrorCode refused, string reply) =>
        ResultOf(refused, reply).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeTrue();

    [Theory]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.1.1 <ann@example.com>: Recipient address rejected: User unknown in virtual mailbox table")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.1.1 <ann@example.com>: Recipient address rejected: User unknown in relay recipient table")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "554 5.7.1 <ann@example.com>: Recipient address rejected: Access denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "504 5.5.2 <ann@example>: Recipient address rejected: need fully-qualified address")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.4.1 Recipient address rejected: Access denied")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.1.1 <helo@relay.example.com>... User unknown")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.5.0 Requested action not taken: mailbox unavailable")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 Unrouteable address")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "501 5.1.3 Bad recipient address syntax")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "550 5.7.17 Mailbox owner has changed")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "521 5.3.2 The domain accepts no mail")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "556 5.1.10 Recipient address has null MX")]
    [InlineData(SmtpErrorCode.SenderNotAccepted, "552 5.3.4 Message size exceeds fixed limit")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "552 5.7.0 This message was blocked because its content presents a potential security issue")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "554 5.7.1 Message refused as spam")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "500 5.5.2 Line too long")]
    public void Reply_about_the_recipient_or_the_text_gives_the_mail_up(SmtpErrorCode refused, string reply) => ResultOf(refused, reply).ShouldBeOfType<SendResult.GiveUp>();

    [Theory]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "450 4.2.0 <ann@example.com>: Recipient address rejected: Greylisted")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "451 4.7.1 Greylisting in action, please come back later")]
    [InlineData(SmtpErrorCode.RecipientNotAccepted, "450 4.2.1 The user you are trying to contact is receiving mail too quickly")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "452 4.3.1 Insufficient system storage")]
    [InlineData(SmtpErrorCode.MessageNotAccepted, "999 words")]
    public void Temporary_reply_is_tried_again_by_the_schedule(SmtpErrorCode refused, string reply) =>
        ResultOf(refused, reply).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeFalse();

    private static SendResult ResultOf(SmtpErrorCode refused, string reply)
    {
        var (code, text) = (int.Parse(reply[..3], CultureInfo.InvariantCulture), reply[4..]);
        return SmtpStatusClassifier.Classify(new MailRefusedException(code, text) { IsOutage = SmtpStatusClassifier.IsAboutService(code, text, refused) });
    }

    [Fact]
    public async Task Server_that_cannot_be_reached_is_an_outage()
    {
        await using var transport = new SmtpTransport(new EmailOptions { Host = "localhost", Port = Ports.Free() }, HttpClients.Factory(), TimeProvider.System);
        (await Channel(transport).SendAsync(Messages.About(Messages.Pending()), default)).ShouldBeOfType<SendResult.TryLater>().IsOutage.ShouldBeTrue();
    }

    [Fact]
    public void Destination_is_the_address_of_a_user_or_the_configured_addresses_of_a_group()
    {
        var channel = Channel();
        channel.DestinationsOf(new Recipient("user:ann@example.com")).ShouldBe(["ann@example.com"]);
        channel.DestinationsOf(new Recipient("user:ann")).ShouldBeEmpty();
        channel.DestinationsOf(new Recipient("group:security")).ShouldBeEmpty();
        channel.DestinationsOf(new Recipient("group:security", GroupAddresses.Of(("email", "sec@example.com"), ("email", "audit@example.com")))).ShouldBe(["sec@example.com", "audit@example.com"]);
        channel.DestinationsOf(new Recipient("callback:x")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Update_of_an_earlier_message_is_not_sent_by_mail()
    {
        var result = await SendAsync(Messages.About(Messages.Rejected(), MessageTemplates.Decided, "<x@y>") with { UpdateOnly = true });
        result.ShouldBe(new SendResult.Delivered("<x@y>"));
    }

    [Theory]
    [InlineData(Domain.Inputs.InputType.Boolean, true)]
    [InlineData(Domain.Inputs.InputType.Text, false)]
    public async Task Confirm_link_is_issued_only_if_its_page_can_ask_for_the_required_inputs(Domain.Inputs.InputType type, bool isIssued)
    {
        var issuer = new ConfirmLinkIssuer(new EmailOptions { ConfirmLinks = true }, Messages.Links, new KeptTokens());
        var approval = Messages.Pending(Messages.Request with { Inputs = [new() { Name = "backup", Type = type, Required = true }] });
        (await issuer.IssueAsync(Messages.About(approval), default) is not null).ShouldBe(isIssued);
    }

    [Fact]
    public async Task Confirm_link_is_for_one_person_and_only_its_digest_is_stored()
    {
        var tokens = new KeptTokens();
        var issuer = new ConfirmLinkIssuer(new EmailOptions { ConfirmLinks = true }, Messages.Links, tokens);
        var approval = Messages.Pending();
        var links = (await issuer.IssueAsync(Messages.About(approval), default)).ShouldNotBeNull();

        links.Approve.ShouldNotBeNull().ShouldMatch("^https://approvals.example.com/r/[A-Za-z0-9_-]{43}\\?verdict=approve$");
        var token = links.Approve.Split('/')[^1].Split('?')[0];
        tokens.Kept.Single().Key.ShouldBe(ConfirmLinkIssuer.DigestOf(token));
        tokens.Kept.Single().Key.ShouldNotContain(token);
        tokens.Kept.Single().Value.ShouldBe(new ConfirmToken(approval.Id, Messages.Ann.Self, approval.Revision));
        // There is no link for a mailing list, for a recipient who is only notified, for a decided approval, without a public address, and when
        // ConfirmLinks is off.
        (await issuer.IssueAsync(Messages.About(approval, destination: "sec@example.com", recipient: "group:security"), default)).ShouldBeNull();
        (await issuer.IssueAsync(Messages.About(approval, destination: "ci@example.com", recipient: "user:ci@example.com"), default)).ShouldBeNull();
        (await issuer.IssueAsync(Messages.About(Messages.Rejected()), default)).ShouldBeNull();
        (await new ConfirmLinkIssuer(new EmailOptions { ConfirmLinks = true }, new PublicLinks(null), tokens).IssueAsync(Messages.About(approval), default)).ShouldBeNull();
        (await new ConfirmLinkIssuer(new EmailOptions(), Messages.Links, tokens).IssueAsync(Messages.About(approval), default)).ShouldBeNull();
    }

    [Theory]
    [InlineData(false, Priority.Low, Priority.Low, false)]
    [InlineData(true, Priority.Low, Priority.Low, true)]
    [InlineData(true, Priority.Low, Priority.Normal, false)]
    [InlineData(true, Priority.Normal, Priority.Normal, true)]
    [InlineData(true, Priority.Normal, Priority.High, false)]
    [InlineData(true, Priority.Normal, Priority.Critical, false)]
    public void Confirm_link_works_without_sign_in_only_where_the_operator_allows_it(bool allowed, Priority upTo, Priority asked, bool may) =>
        ConfirmLinkIssuer.MayConfirmWithoutSignIn(
            new EmailOptions { ConfirmWithoutSignIn = allowed, ConfirmWithoutSignInUpTo = upTo }, Messages.Pending(Messages.Request with { Priority = asked })).ShouldBe(may);

    [Theory]
    [InlineData("example.com", true)]
    [InlineData("EXAMPLE.com", true)]
    [InlineData("com", false)]
    [InlineData("mail.example.com", false)]
    [InlineData("other.example", false)]
    public async Task Mail_goes_only_to_the_domains_that_the_operator_allows(string domain, bool isAllowed)
    {
        var options = new EmailOptions { AllowedDomains = new MailDomains([domain, "münchen.example"]) };
        var result = await Channel(options: options).SendAsync(Messages.About(Messages.Pending()), CancellationToken.None);
        if (isAllowed)
            recorded.Sent.ShouldHaveSingleItem().To.ShouldBe("ann@example.com");
        else
            result.ShouldBeOfType<SendResult.GiveUp>().Reason.ShouldBe("Cannot send email to ann@example.com: the domain is not in Channels:Email:AllowedDomains.");
        options.AllowedDomains.Contains("ann@xn--mnchen-3ya.example").ShouldBeTrue();
    }

    private Task<SendResult> SendAsync(OutgoingMessage message) => Channel().SendAsync(message, CancellationToken.None);

    private EmailChannel Channel(IMailTransport? transport = null, EmailOptions? options = null) =>
        new(transport ?? recorded, Templates, Messages.Links, new ConfirmLinkIssuer(new EmailOptions(), Messages.Links, new KeptTokens()), options ?? new EmailOptions(), new ChannelsOptions());

    private sealed class RecordingTransport : IMailTransport
    {
        public List<Mail> Sent { get; } = [];

        public Task SendAsync(Mail mail, CancellationToken cancellationToken)
        {
            Sent.Add(mail);
            return Task.CompletedTask;
        }
    }
}
