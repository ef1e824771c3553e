using System.Security.Cryptography;
using Approvals.Application.Accounts;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication.Sessions;
using Approvals.Web.Guards;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Web.Accounts;

/// <summary>
/// Carries a new link across the redirect to the account page, in an encrypted cookie. Without the redirect, a reload would submit the form
/// again and replace the link that the operator has just copied.
/// </summary>
internal sealed class RecentLinks(IDataProtectionProvider protection, Invitations invitations)
{
    private const string Suffix = "-link";

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(10);

    private readonly ITimeLimitedDataProtector protector = protection.CreateProtector("recent-link.v1").ToTimeLimitedDataProtector();

    public void Remember(HttpContext context, IssuedInvitation issued) =>
        CompanionCookies.Append(context, Suffix, protector.Protect(issued.Token, Lifetime), Lifetime);

    /// <returns>The URL of the link that the caller has just created for this account, or null if there is none that is valid.</returns>
    public async Task<string?> FindAsync(HttpContext context, Principal account)
    {
        if (Read(context) is not { } token || await invitations.FindAsync(token, context.RequestAborted) is not { } invitation)
            return null;
        var isOwn = invitation.Name == account && context.Person().Is(invitation.IssuedBy);
        return isOwn ? context.Links().To(Invitations.PathPrefix + token, context.Request) : null;
    }

    private string? Read(HttpContext context)
    {
        try
        {
            return CompanionCookies.Find(context, Suffix) is { } cookie ? protector.Unprotect(cookie) : null;
        }
        catch (Exception invalid) when (invalid is CryptographicException or FormatException)
        {
            return null;
        }
    }
}
