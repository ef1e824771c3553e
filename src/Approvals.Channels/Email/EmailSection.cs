namespace Approvals.Channels.Email;

/// <summary>Reads the section <c>Channels:Email</c>.</summary>
internal static class EmailSection
{
    /// <summary>The port on which servers expect TLS from the first byte (RFC 8314).</summary>
    private const int TlsPort = 465;

    public static EmailOptions Read(ISettingsSection section)
    {
        var defaults = new EmailOptions();
        var port = section.Integer(nameof(EmailOptions.Port), 1, 65535);
        var security = section.Choice(nameof(EmailOptions.Security), port == TlsPort ? EmailSecurity.Tls : defaults.Security);
        var options = new EmailOptions
        {
            Host = section.Text(nameof(EmailOptions.Host)),
            Port = port ?? (security == EmailSecurity.Tls ? TlsPort : defaults.Port),
            User = section.Secret(nameof(EmailOptions.User)),
            Password = section.Secret(nameof(EmailOptions.Password)),
            OAuth = ReadOAuth(section.Section(nameof(EmailOptions.OAuth))),
            FromEmail = section.Text(nameof(EmailOptions.FromEmail)),
            FromName = section.Text(nameof(EmailOptions.FromName)),
            Security = security,
            HeloName = section.Text(nameof(EmailOptions.HeloName)),
            Authority = section.Text(nameof(EmailOptions.Authority)),
            Certificate = section.Text(nameof(EmailOptions.Certificate)),
            CertificateKey = section.Text(nameof(EmailOptions.CertificateKey)),
            CheckRevocation = section.Flag(nameof(EmailOptions.CheckRevocation)) ?? defaults.CheckRevocation,
            Connections = section.Integer(nameof(EmailOptions.Connections), 1, 100) ?? defaults.Connections,
            Dkim = ReadDkim(section.Section(nameof(EmailOptions.Dkim))),
            AllowedDomains = ReadDomains(section),
            ConfirmLinks = section.Flag(nameof(EmailOptions.ConfirmLinks)) ?? false,
            ConfirmWithoutSignIn = section.Flag(nameof(EmailOptions.ConfirmWithoutSignIn)) ?? false,
            ConfirmWithoutSignInUpTo = section.Choice(nameof(EmailOptions.ConfirmWithoutSignInUpTo), defaults.ConfirmWithoutSignInUpTo),
            ConfirmLifetime = section.PositiveDuration(nameof(EmailOptions.ConfirmLifetime)) ?? defaults.ConfirmLifetime,
        };
        if (options.FromEmail is { } from && !MailAddresses.IsAddress(from))
            section.AddInvalidValue(nameof(EmailOptions.FromEmail), from, "an email address");
        if (options.FromName is { } name && name.Any(char.IsControl))
            section.AddError(nameof(EmailOptions.FromName), "must not contain line breaks or other control characters");
        foreach (var (key, message) in options.Validate())
            section.AddError(key, message);
        return options;
    }

    private static MailDomains? ReadDomains(ISettingsSection section)
    {
        var names = section.List(nameof(EmailOptions.AllowedDomains));
        foreach (var name in names.Where(name => !MailDomains.IsDomain(name)))
            section.AddInvalidValue(nameof(EmailOptions.AllowedDomains), name, "a domain such as example.com");
        return names.Count == 0 ? null : new MailDomains(names);
    }

    private static EmailOAuthOptions? ReadOAuth(ISettingsSection section)
    {
        if (!section.Exists)
            return null;
        var options = new EmailOAuthOptions
        {
            TokenFile = section.Text(nameof(EmailOAuthOptions.TokenFile)),
            TokenEndpoint = section.AuthorityUrl(nameof(EmailOAuthOptions.TokenEndpoint)),
            ClientId = section.Text(nameof(EmailOAuthOptions.ClientId)),
            ClientSecret = section.Secret(nameof(EmailOAuthOptions.ClientSecret)),
            Scope = section.Text(nameof(EmailOAuthOptions.Scope)),
        };
        if (options.TokenFile is null == section.Text(nameof(EmailOAuthOptions.TokenEndpoint)) is null)
            section.AddError(nameof(EmailOAuthOptions.TokenFile), "or TokenEndpoint is required for OAuth. Set exactly one of them");
        if (options.TokenFile is { } file && !File.Exists(file))
            section.AddError(nameof(EmailOAuthOptions.TokenFile), $"points to '{file}', which does not exist. Check the path");
        if (options.TokenEndpoint is not null && (options.ClientId is null || options.ClientSecret is null))
            section.AddError(options.ClientId is null ? nameof(EmailOAuthOptions.ClientId) : nameof(EmailOAuthOptions.ClientSecret), "is missing. TokenEndpoint requires both ClientId and ClientSecret");
        return options;
    }

    private static DkimOptions? ReadDkim(ISettingsSection section)
    {
        if (!section.Exists)
            return null;
        var (domain, selector, key) = (section.Text(nameof(DkimOptions.Domain)), section.Text(nameof(DkimOptions.Selector)), section.Secret(nameof(DkimOptions.PrivateKey)));
        foreach (var (name, value) in new[] { (nameof(DkimOptions.Domain), domain), (nameof(DkimOptions.Selector), selector), (nameof(DkimOptions.PrivateKey), key) })
        {
            if (value is null)
                section.AddError(name, "is missing. DKIM signing requires Domain, Selector and PrivateKey");
        }

        if (domain is null || selector is null || key is null)
            return null;
        var options = new DkimOptions { Domain = domain, Selector = selector, PrivateKey = key };
        if (!options.IsUsable())
            section.AddError(nameof(DkimOptions.PrivateKey), "must be an RSA private key in PEM format");
        return options;
    }
}
