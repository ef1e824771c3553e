using System.Text.Json;
using Approvals.Http.Addresses;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Http.Authentication.SignIn;

/// <summary>
/// Tells the sign-in page why the provider's answer did not sign a person in. It stands in a cookie, because the page may come from another node, and what stands
/// in an address could be written by anybody.
/// </summary>
public sealed class SignInFaults(IDataProtectionProvider protection)
{
    private const string Name = "approvals-sign-in-fault";

    private static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(5);

    private readonly ITimeLimitedDataProtector protector = protection.CreateProtector("sign-in-fault.v1").ToTimeLimitedDataProtector();

    public void Remember(HttpContext context, NamelessException nameless) =>
        context.Response.Cookies.Append(Name, protector.Protect(JsonSerializer.Serialize(new SignInFault(nameless.Fault, Cut(nameless.Account))), Lifetime), new CookieOptions
        {
            Path = context.Links().To("/sign-in"),
            HttpOnly = true,
            SameSite = SameSiteMode.Lax,
            Secure = context.Request.IsHttps,
            IsEssential = true,
            MaxAge = Lifetime,
        });

    /// <summary>Null when the last sign-in failed for another reason, or long ago.</summary>
    public SignInFault? Find(HttpContext context)
    {
        try
        {
            return context.Request.Cookies[Name] is { } text ? JsonSerializer.Deserialize<SignInFault>(protector.Unprotect(text)) : null;
        }
        catch (Exception invalid) when (invalid is System.Security.Cryptography.CryptographicException or JsonException)
        {
            return null;
        }
    }

    private static string? Cut(string? account) => account?.Length > 200 ? account[..200] + "…" : account;
}
