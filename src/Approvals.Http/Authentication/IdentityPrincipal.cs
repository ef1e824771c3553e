using System.Security.Claims;
using Approvals.Http.Authentication.Sessions;
using Microsoft.AspNetCore.Authentication;

namespace Approvals.Http.Authentication;

/// <summary>
/// The principal of a request with an Authorization header. It has the identity itself, because claims are texts, and every name in them would be
/// parsed again for each request.
/// </summary>
public sealed class IdentityPrincipal(Identity identity) : ClaimsPrincipal(new ClaimsIdentity([new Claim(SessionClaims.Self, identity.Self.Text)], nameof(Identity)))
{
    public Identity Proven => identity;

    /// <param name="identity">Null: the credential proves nothing.</param>
    public static AuthenticateResult ResultOf(Identity? identity, AuthenticationScheme scheme) =>
        identity is null ? AuthenticateResult.NoResult() : AuthenticateResult.Success(new AuthenticationTicket(new IdentityPrincipal(identity), scheme.Name));
}
