using System.Text.Encodings.Web;
using Approvals.Application.Keys;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.Scim;

/// <summary>Authenticates the company's directory by its token. No other credential counts at its routes.</summary>
public sealed class ScimTokenHandler(AuthOptions auth, IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "scim-token";

    /// <summary>Without a role, because the directory says who people are and takes no part in approvals.</summary>
    private static readonly Identity Directory = new(ServerNames.Directory, [], Roles.None);

    protected override Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var token = BearerToken.Of(Request);
        // With one of its ways to authenticate Okta sends what the administrator has typed, without the word Bearer.
        if (token.IsEmpty)
            token = Request.Headers.Authorization.ToString();
        return Task.FromResult(IdentityPrincipal.ResultOf(auth.Scim?.Token.Matches(TokenDigest.Of(token)) == true ? Directory : null, Scheme));
    }
}
