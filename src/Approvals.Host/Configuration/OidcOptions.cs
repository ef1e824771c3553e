namespace Approvals.Host.Configuration;

/// <summary>The section <c>Auth:Oidc</c>: sign-in of browsers.</summary>
public sealed class OidcOptions
{
    public required Uri Authority { get; init; }

    public required string ClientId { get; init; }

    public string? ClientSecret { get; init; }

    /// <summary>With <c>offline_access</c> sessions last 8 h and are rechecked; without it they last 1 h.</summary>
    public IReadOnlyList<string> Scopes { get; init; } = ["openid", "profile", "email"];

    public static OidcOptions? Read(SectionReader section)
    {
        var authority = section.AuthorityUrl(nameof(Authority));
        var client = section.Text(nameof(ClientId));
        var secret = section.Secret(nameof(ClientSecret));
        var scopes = section.List(nameof(Scopes));
        if (!section.Exists)
            return null;
        if (scopes.Count > 0 && !scopes.Contains("openid", StringComparer.Ordinal))
            section.AddError(nameof(Scopes), "must include openid");
        if (section.Text(nameof(Authority)) is null)
            section.AddError(nameof(Authority), "is missing. Set it to the issuer URL of your identity provider");
        if (client is null)
            section.AddError(nameof(ClientId), "is missing. Set it to the client ID from your identity provider");
        if (authority is null || client is null)
            return null;
        var options = new OidcOptions { Authority = authority, ClientId = client, ClientSecret = secret };
        return scopes.Count == 0 ? options : new() { Authority = authority, ClientId = client, ClientSecret = secret, Scopes = scopes };
    }
}
