using System.Globalization;
using Approvals.Domain.Principals;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.DataProtection;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>
/// Stores how and when the person of a session signed in. The ticket holds the first sign-in, and an encrypted cookie holds a later one.
/// Every node therefore sees a later sign-in immediately, and an earlier copy of the session cookie does not benefit from it.
/// </summary>
internal static class SessionSignIn
{
    private const string MethodKey = "sign_in_method";
    private const string TimeKey = "sign_in_at";
    private const string ReusedKey = "sign_in_reused";
    private const string CookieSuffix = "-confirmed";

    /// <param name="assumedAt">See <see cref="Identity.AssumedSignInAt"/>. It applies only without a proof.</param>
    public static void Write(AuthenticationProperties properties, SignInProof? proof, DateTimeOffset? assumedAt = null)
    {
        properties.SetString(MethodKey, proof?.Method.ToString());
        properties.SetString(TimeKey, (proof?.At ?? assumedAt)?.ToUnixTimeMilliseconds().ToString(CultureInfo.InvariantCulture));
    }

    /// <summary>Stores <see cref="Identity.HasReusedSignIn"/>.</summary>
    public static void WriteReuse(AuthenticationProperties properties, bool isReused) =>
        properties.SetString(ReusedKey, isReused ? "true" : null);

    /// <summary>Adds the sign-in that the properties hold, if any.</summary>
    public static Identity Read(Identity identity, AuthenticationProperties? properties)
    {
        if (properties?.GetString(TimeKey) is not { } milliseconds)
            return identity;
        var at = DateTimeOffset.FromUnixTimeMilliseconds(long.Parse(milliseconds, CultureInfo.InvariantCulture));
        var isReused = properties.GetString(ReusedKey) is not null;
        return Enum.TryParse<SignInMethod>(properties.GetString(MethodKey), out var method)
            ? identity with { SignIn = new SignInProof(method, at), AssumedSignInAt = null, HasReusedSignIn = isReused }
            : identity with { SignIn = null, AssumedSignInAt = at, HasReusedSignIn = false };
    }

    /// <summary>Gives the browser the sign-in that the properties hold. The cookie is valid only for this session.</summary>
    public static void WriteCookie(HttpContext context, Guid session, AuthenticationProperties properties)
    {
        var signIn = new AuthenticationProperties();
        signIn.SetString(MethodKey, properties.GetString(MethodKey));
        signIn.SetString(TimeKey, properties.GetString(TimeKey));
        signIn.SetString(ReusedKey, properties.GetString(ReusedKey));
        CompanionCookies.Append(context, CookieSuffix, FormatOf(context).Protect(signIn, session.ToString()), Session.Lifetime);
    }

    /// <summary>Adds the browser's later sign-in, if it has one.</summary>
    public static Identity ReadCookie(HttpContext context, Identity identity) =>
        identity is { IsSession: true, SessionId: { } session } && CompanionCookies.Find(context, CookieSuffix) is { } cookie
            ? Read(identity, FormatOf(context).Unprotect(cookie, session.ToString()))
            : identity;

    private static PropertiesDataFormat FormatOf(HttpContext context) =>
        new(context.RequestServices.GetRequiredService<IDataProtectionProvider>().CreateProtector("session-sign-in.v1"));
}
