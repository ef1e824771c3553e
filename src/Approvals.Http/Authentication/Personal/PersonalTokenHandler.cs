using System.Text.Encodings.Web;
using Approvals.Application.Journal;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.Personal;

/// <summary>Authenticates the CLI by its personal token.</summary>
public sealed class PersonalTokenHandler(
    PersonalTokens tokens, IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "personal-token";

    public const string Prefix = "pt_";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        if (!PersonalScope.AppliesTo(Request))
            return AuthenticateResult.NoResult();
        try
        {
            return IdentityPrincipal.ResultOf(await tokens.ReadAsync(BearerToken.Of(Request).ToString(), Context), Scheme);
        }
        catch (JournalException unknown)
        {
            // Returned and not thrown, because only some routes need a caller.
            return AuthenticateResult.Fail(unknown);
        }
    }
}
