using Approvals.Application.Accounts;
using Approvals.Channels.Templates;
using Approvals.Channels.Templates.Model;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Channels.Email;

public sealed class EmailChannelType : ChannelType
{
    public const string ChannelName = "email";

    public static TemplatePart Subject { get; } = new(ChannelName, "subject", Syntax.Line);

    public static TemplatePart Text { get; } = new(ChannelName, "text", Syntax.Text) { VisibleText = text => text };

    public static TemplatePart Html { get; } = new(ChannelName, "html", new HtmlSyntax()) { VisibleText = EmailContent.TextOf };

    public override string Name => ChannelName;

    public override string Label => "Email";

    public override string Phrase => "by email";

    public override bool IsDefault => true;

    public override IReadOnlyList<TemplatePart> TemplateParts => [Subject, Text, Html];

    /// <summary>Gmail clips a message at about 100 KB.</summary>
    public override ArtifactLimit Limit => new(16_000);

    public override string SettingsTable => "email";

    public override IReadOnlyList<SettingDescription> Settings =>
    [
        new("Channels:Email:Host", "The host name of the SMTP server. Setting it enables email."),
        new("Channels:Email:Port", "The SMTP port. Defaults to `465` when `Security` is `tls`.", "587")
        {
            EffectiveDefault = options => options.Email.Port,
        },
        new("Channels:Email:Security",
            "The encryption mode: `starttls`, `tls`, `auto` or `none`. Defaults to `tls` when `Port` is `465`.", "starttls")
        {
            EffectiveDefault = options => options.Email.Security,
        },
        new("Channels:Email:User", "The user name for SMTP authentication."),
        new("Channels:Email:Password", "The password for SMTP authentication."),
        new("Channels:Email:OAuth:TokenFile",
            "The path to a file with an OAuth access token to use instead of a password. "
            + "The server rereads the file each time it authenticates."),
        new("Channels:Email:OAuth:TokenEndpoint",
            "The OAuth endpoint that issues access tokens for client credentials. Cannot be combined with `TokenFile`."),
        new("Channels:Email:OAuth:ClientId", "The client ID for `TokenEndpoint`."),
        new("Channels:Email:OAuth:ClientSecret", "The client secret for `TokenEndpoint`."),
        new("Channels:Email:OAuth:Scope", "The scope to request from `TokenEndpoint`."),
        new("Channels:Email:FromEmail", "The sender's email address. Defaults to `User` if that is an email address."),
        new("Channels:Email:FromName", "The sender's display name."),
        new("Channels:Email:AllowedDomains",
            "The domains that can receive email. "
            + "Subdomains must be listed separately. If the list is empty, any requester can have email sent to any address."),
        new("Channels:Email:HeloName",
            "The name that the server sends in the SMTP greeting. Defaults to the machine's fully qualified domain name or IP address."),
        new("Channels:Email:Authority",
            "The path to a PEM file with the CAs to trust for the SMTP server, instead of the system's trust store."),
        new("Channels:Email:Certificate", "The path to a PEM client certificate, for SMTP servers that require one."),
        new("Channels:Email:CertificateKey", "The path to the PEM private key, if the client certificate file does not contain it."),
        new("Channels:Email:CheckRevocation",
            "Checks whether the SMTP server's certificate has been revoked. If the CA is unreachable, no email is sent.", "false"),
        new("Channels:Email:Connections", "The maximum number of concurrent SMTP connections per node.", "8"),
        new("Channels:Email:Dkim:Domain",
            "The domain for DKIM signatures. Publish the public key in DNS at `SELECTOR._domainkey.DOMAIN`."),
        new("Channels:Email:Dkim:Selector", "The DKIM selector."),
        new("Channels:Email:Dkim:PrivateKey", "The RSA private key for DKIM signatures, in PEM format."),
        new("Channels:Email:ConfirmLinks", "Adds approve and reject links to emails.", "false"),
        new("Channels:Email:ConfirmWithoutSignIn",
            "Lets the links work without sign-in. Anyone who has the email can then vote.", "false"),
        new("Channels:Email:ConfirmWithoutSignInUpTo", "The highest request priority that `ConfirmWithoutSignIn` applies to.", "normal"),
        new("Channels:Email:ConfirmLifetime", "How long approve and reject links stay valid.", "7d"),
    ];

    public override IReadOnlyList<SettingDescription> GroupSettings =>
        [new("Channels:Groups:NAME:Emails", "The email addresses that receive the group's notifications.")];

    public override string TestMessageSetting => "Channels:Email";

    public override object ReadSettings(ISettingsSection channels) => EmailSection.Read(channels.Section("Email"));

    public override IReadOnlyList<string> ReadGroupAddresses(ISettingsSection group)
    {
        const string Key = "Emails";
        var addresses = group.List(Key);
        foreach (var address in addresses.Where(address => !MailAddresses.IsAddress(address)))
            group.AddInvalidValue(Key, address, "an email address");
        return addresses;
    }

    public override bool IsConfigured(ChannelsOptions options) => options.Email.IsConfigured;

    public override void AddServices(IServiceCollection services, ChannelsOptions options)
    {
        services.AddSingleton(options.Email).AddSingleton<IAccountMailer, AccountMailer>();
        if (IsConfigured(options))
            services.AddSingleton<IMailTransport, SmtpTransport>().AddSingleton<ConfirmLinkIssuer>().AddSingleton<IChannel, EmailChannel>();
    }

    public override IEnumerable<string> WarningsOf(ChannelsOptions options)
    {
        if (options.Email is { IsConfigured: true, Sender: EmailOptions.LocalSender })
        {
            yield return $"Channels:Email:FromEmail is missing, so emails are sent from {EmailOptions.LocalSender}, "
                + "which most mail servers reject. Set it to an address in your domain.";
        }
    }

    public override bool HasSharedDestination(ChannelsOptions options, Recipient group) =>
        IsConfigured(options) && group.Group?.AddressesOn(Name).Count > 0;

    public override bool TrustsAddress(ChannelsOptions options, string address) => options.Email.AllowedDomains?.Contains(address) == true;

    public override IEnumerable<ChannelCheck> ChecksOf(ChannelCheckContext context) => EmailChecks.Of(context);

    public override bool SendsTestMessage(ChannelCheckContext context) => context.SendsToEmailAddress;
}
