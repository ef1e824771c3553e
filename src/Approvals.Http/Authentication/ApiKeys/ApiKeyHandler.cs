using System.Text.Encodings.Web;
using Approvals.Application.Journal;
using Approvals.Http.Errors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.ApiKeys;

/// <summary>Authenticates programs by their API key.</summary>
public sealed class ApiKeyHandler(ApiKeyDirectory keys, IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "api-key";

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        try
        {
            var identity = await keys.FindAsync(BearerToken.Of(Request), Context.Connection.RemoteIpAddress);
            if (identity is null)
                Context.Features.Set(new RefusedApiKey(keys.RecentStatusOf(BearerToken.Of(Request))));
            return IdentityPrincipal.ResultOf(identity, Scheme);
        }
        catch (Exception unknown) when (unknown is ProblemException or JournalException)
        {
            // Returned as a result and not thrown, because only some routes need a caller.
            return AuthenticateResult.Fail(unknown);
        }
    }
}
