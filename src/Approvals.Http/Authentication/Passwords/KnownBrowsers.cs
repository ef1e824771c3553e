using System.Security.Cryptography;
using Approvals.Application.Callers;
using Approvals.Domain.Principals;
using Approvals.Http.Authentication.Sessions;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Http.Authentication.Passwords;

/// <summary>
/// Recognizes the browsers in which a user has signed in before, with OWASP's device cookie. Their failed attempts are counted separately,
/// so a stranger cannot lock the user out. The cookie never signs anyone in.
/// </summary>
public sealed class KnownBrowsers(IDataProtectionProvider protection)
{
    private const string Suffix = "-browser";

    /// <summary>The number of users of a shared browser that the cookie remembers.</summary>
    private const int MaxUsers = 5;

    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(365);

    private readonly ITimeLimitedDataProtector protector = protection.CreateProtector("known-browser.v1").ToTimeLimitedDataProtector();

    /// <returns>The browser's id, or null if the user has not signed in there.</returns>
    public Guid? Find(HttpContext context, Principal name)
    {
        if (Read(context) is [var id, .. var users] && users.Contains(SignOuts.DigestOf(name), StringComparer.Ordinal))
            return Guid.Parse(id);
        return null;
    }

    public void Remember(HttpContext context, Principal name)
    {
        var users = Read(context).Skip(1).Prepend(SignOuts.DigestOf(name)).Distinct(StringComparer.Ordinal).Take(MaxUsers);
        var text = string.Join(' ', users.Prepend(Guid.NewGuid().ToString("N")));
        CompanionCookies.Append(context, Suffix, protector.Protect(text, Lifetime), Lifetime);
    }

    /// <returns>The browser's id and then the digests of its users' names. Empty without a valid cookie.</returns>
    private string[] Read(HttpContext context)
    {
        try
        {
            return CompanionCookies.Find(context, Suffix) is { } cookie ? protector.Unprotect(cookie).Split(' ') : [];
        }
        catch (Exception invalid) when (invalid is CryptographicException or FormatException)
        {
            return [];
        }
    }
}
