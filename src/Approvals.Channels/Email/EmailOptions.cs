using System.Text;
using Approvals.Domain.Requests;

namespace Approvals.Channels.Email;

/// <summary>The section <c>Channels:Email</c>: the mail server, and the mails that are sent over it.</summary>
public sealed class EmailOptions
{
    /// <summary>An address that a mail server on the same machine may accept. Others refuse it.</summary>
    public const string LocalSender = "approvals@localhost";

    public string? Host { get; init; }

    public int Port { get; init; } = 587;

    public string? User { get; init; }

    public string? Password { get; init; }

    /// <summary>Where the access token for the sign-in comes from; null: the service signs in with <see cref="Password"/>.</summary>
    public EmailOAuthOptions? OAuth { get; init; }

    public string? FromEmail { get; init; }

    public string? FromName { get; init; }

    public EmailSecurity Security { get; init; }

    /// <summary>
    /// The name with which the service greets the server: a domain name or an address. Null: the full name of this machine, or its address when it has none.
    /// </summary>
    public string? HeloName { get; init; }

    /// <summary>A PEM file with the authorities that may issue the server's certificate; null: the authorities that the system trusts.</summary>
    public string? Authority { get; init; }

    /// <summary>A PEM file with the client certificate, for a server that asks for one.</summary>
    public string? Certificate { get; init; }

    /// <summary>A PEM file with the private key of <see cref="Certificate"/>; null when that file contains the key.</summary>
    public string? CertificateKey { get; init; }

    /// <summary>
    /// Whether to ask the authority if the server's certificate was revoked. When the authority cannot be reached, no mail is sent.
    /// </summary>
    public bool CheckRevocation { get; init; }

    /// <summary>The most sessions with the server at the same time, for each node. Further mails wait for a session.</summary>
    public int Connections { get; init; } = 8;

    /// <summary>The DKIM key that signs each mail; null: mails are not signed.</summary>
    public DkimOptions? Dkim { get; init; }

    /// <summary>The domains to which mail may go, without their subdomains. Null: to every address, also to those that a requester names.</summary>
    public MailDomains? AllowedDomains { get; init; }

    /// <summary>Whether mails that ask for a vote have links to a page where the recipient can confirm it.</summary>
    public bool ConfirmLinks { get; init; }

    /// <summary>
    /// Whether these links work without signing in. Then anybody to whom the mail is forwarded can vote, and so can a program that submits forms in
    /// mails. Therefore <see cref="ConfirmWithoutSignInUpTo"/> limits this to unimportant requests.
    /// </summary>
    public bool ConfirmWithoutSignIn { get; init; }

    /// <summary>The highest priority for which <see cref="ConfirmWithoutSignIn"/> applies.</summary>
    public Priority ConfirmWithoutSignInUpTo { get; init; } = Priority.Normal;

    /// <summary>How long a link works after it was sent.</summary>
    public TimeSpan ConfirmLifetime { get; init; } = TimeSpan.FromDays(7);

    public bool IsConfigured => Host is not null;

    /// <summary>
    /// The sender's address: <see cref="FromEmail"/>, or else the account at the mail server when it is a mail address, or else <see cref="LocalSender"/>.
    /// </summary>
    public string Sender => FromEmail ?? (User is { } user && MailAddresses.IsAddress(user) ? user : LocalSender);

    /// <summary>Checks the settings. The service does not start when there is an error.</summary>
    /// <returns>For each error the name of the setting and the message.</returns>
    public IEnumerable<(string Setting, string Message)> Validate()
    {
        if (CertificateKey is not null && Certificate is null)
            yield return (nameof(Certificate), "is required when CertificateKey is set");
        if (Security == EmailSecurity.None && (Authority ?? Certificate) is not null)
            yield return (nameof(Security), "is none, so Authority and Certificate have no effect");
        if (SmtpCertificates.AuthorityError(this) is { } authority)
            yield return (nameof(Authority), authority);
        if (SmtpCertificates.CertificateError(this) is { } certificate)
            yield return (nameof(Certificate), certificate);
        if (HeloName is { } name && !(Ascii.IsValid(name) && Uri.CheckHostName(name.Replace("[IPv6:", "[", StringComparison.OrdinalIgnoreCase).Trim('[', ']')) > UriHostNameType.Basic))
            yield return (nameof(HeloName), $"'{name}' must be an ASCII domain name or an IP address");
        if (OAuth is not null && User is null)
            yield return (nameof(User), "is required when OAuth is set");
        if (OAuth is not null && Password is not null)
            yield return (nameof(Password), "and OAuth are both set. Use only one of them");
    }
}
