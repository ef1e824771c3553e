using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Authentication;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.Embedding;

/// <summary>Authenticates embedded cards by their token.</summary>
public sealed class EmbedTokenHandler(EmbedTokens tokens, IOptionsMonitor<AuthenticationSchemeOptions> options, ILoggerFactory log, UrlEncoder encoder)
    : AuthenticationHandler<AuthenticationSchemeOptions>(options, log, encoder)
{
    public const string SchemeName = "embed-token";

    protected override Task<AuthenticateResult> HandleAuthenticateAsync() =>
        Task.FromResult(IdentityPrincipal.ResultOf(tokens.Read(BearerToken.Of(Request).ToString()), Scheme));
}
