using Approvals.Http.Authentication.SignIn;

namespace Approvals.Host.Configuration;

/// <summary>Reads the section <c>Auth:Oidc</c>.</summary>
internal static class OidcSection
{
    public static OidcOptions? Read(SectionReader section)
    {
        var authority = section.AuthorityUrl(nameof(OidcOptions.Authority));
        var client = section.Text(nameof(OidcOptions.ClientId));
        var secret = section.Secret(nameof(OidcOptions.ClientSecret));
        var scopes = section.List(nameof(OidcOptions.Scopes));
        if (!section.Exists)
            return null;
        if (scopes.Count > 0 && !scopes.Contains("openid", StringComparer.Ordinal))
            section.AddError(nameof(OidcOptions.Scopes), "must include openid");
        if (section.Text(nameof(OidcOptions.Authority)) is null)
            section.AddError(nameof(OidcOptions.Authority), "is missing. Set it to the issuer URL of your identity provider");
        if (client is null)
            section.AddError(nameof(OidcOptions.ClientId), "is missing. Set it to the client ID from your identity provider");
        if (authority is null || client is null)
            return null;
        var options = new OidcOptions { Authority = authority, ClientId = client, ClientSecret = secret };
        return scopes.Count == 0 ? options : new() { Authority = authority, ClientId = client, ClientSecret = secret, Scopes = scopes };
    }
}
