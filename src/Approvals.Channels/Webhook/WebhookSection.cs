namespace Approvals.Channels.Webhook;

/// <summary>Reads the section <c>Channels:Webhook</c>.</summary>
internal static class WebhookSection
{
    public static WebhookOptions Read(ISettingsSection section) => new()
    {
        Url = section.SecretUrl(nameof(WebhookOptions.Url)),
        SigningSecret = ReadSecret(section, nameof(WebhookOptions.SigningSecret)),
        PreviousSigningSecret = ReadSecret(section, nameof(WebhookOptions.PreviousSigningSecret)),
        Endpoints = section.Children(nameof(WebhookOptions.Endpoints)).ToDictionary(
            child => child.Name, ReadEndpoint, StringComparer.OrdinalIgnoreCase),
        AllowPrivateNetworks = section.Flag(nameof(WebhookOptions.AllowPrivateNetworks)) ?? false,
        Timeout = section.PositiveDuration(nameof(WebhookOptions.Timeout)),
    };

    private static WebhookEndpointOptions ReadEndpoint(ISettingsSection section)
    {
        const string url = nameof(WebhookEndpointOptions.Url);
        var options = new WebhookEndpointOptions
        {
            Url = section.SecretUrl(url),
            Secret = ReadSecret(section, nameof(WebhookEndpointOptions.Secret)),
            PreviousSecret = ReadSecret(section, nameof(WebhookEndpointOptions.PreviousSecret)),
        };
        if (section.Text(url) is null && section.Text(url + "_FILE") is null)
            section.AddError(url, "is missing. Set it to the URL that receives the webhooks");
        return options;
    }

    private static string? ReadSecret(ISettingsSection section, string key)
    {
        var secret = section.Secret(key);
        if (secret is not null && WebhookSignature.KeyOf(secret) is null)
            section.AddError(key, "must be valid Base64 after the whsec_ prefix (A-Z, a-z, 0-9, + and /)");
        return secret;
    }
}
