using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>
/// Reads the cookies of the release before too, which have the person in them and no key. The framework gets the id of the session as their key.
/// </summary>
internal sealed class EarlierCookies(ISecureDataFormat<AuthenticationTicket> cookies) : ISecureDataFormat<AuthenticationTicket>
{
    public string Protect(AuthenticationTicket data) => cookies.Protect(data);

    public string Protect(AuthenticationTicket data, string? purpose) => cookies.Protect(data, purpose);

    public AuthenticationTicket? Unprotect(string? protectedText) => WithKey(cookies.Unprotect(protectedText));

    public AuthenticationTicket? Unprotect(string? protectedText, string? purpose) => WithKey(cookies.Unprotect(protectedText, purpose));

    private static AuthenticationTicket? WithKey(AuthenticationTicket? ticket)
    {
        if (Session.IdOf(ticket?.Properties) is { } session && !ticket!.Principal.HasClaim(claim => claim.Type == SessionTickets.KeyClaim))
            ticket.Principal.AddIdentity(new ClaimsIdentity([new Claim(SessionTickets.KeyClaim, session.ToString())]));
        return ticket;
    }
}
