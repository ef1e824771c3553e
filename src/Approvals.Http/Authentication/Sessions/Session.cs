using System.Security.Claims;
using Approvals.Application.Sessions;
using Approvals.Domain.Principals;
using Approvals.Http.Addresses;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>The session of a person in a browser: a cookie with the key of what <see cref="SessionTickets"/> knows of the person.</summary>
public static class Session
{
    public const string Scheme = "session";

    /// <summary>A session lasts at most this long. Then the person signs in again.</summary>
    public static readonly TimeSpan Lifetime = SessionDirectory.Lifetime;

    /// <summary>
    /// What was opened or made with a cookie, such as a stream or a token for embedded cards, ends after this time, because the provider is asked about the
    /// person only when the cookie is sent. A client whose cookie is still valid opens it again.
    /// </summary>
    public static readonly TimeSpan LongestWithoutCookie = TimeSpan.FromMinutes(5);

    private const string Id = "session";
    private const string Plain = "approvals";
    private const string WholeHost = "__Host-approvals";
    private const string BelowPath = "__Secure-approvals";

    /// <summary>
    /// The name of the cookie. With <c>__Secure-</c> a browser keeps the cookie only when it is Secure; with <c>__Host-</c> it must also belong to
    /// this host alone and have the path <c>/</c>, which is not the case when <c>PublicUrl</c> has a path.
    /// </summary>
    public static string CookieName(Uri? publicUrl) =>
        publicUrl?.Scheme != Uri.UriSchemeHttps ? Plain : Links.BaseOf(publicUrl).Length == 0 ? WholeHost : BelowPath;

    public static async Task StartAsync(HttpContext context, Identity identity, SignInMethod method = SignInMethod.Password)
    {
        var person = SessionClaims.Of(identity with { AsOf = Now(context) });
        LogStart(context, person);
        // The framework has read the session that the browser had, and keeps it for the services of this request.
        var services = context.RequestServices;
        await using var scope = services.CreateAsyncScope();
        context.RequestServices = scope.ServiceProvider;
        context.Features.Set(new NewSession());
        var properties = new AuthenticationProperties { IsPersistent = true, AllowRefresh = false };
        SessionSignIn.Write(properties, new SignInProof(method, Now(context)));
        await context.SignInAsync(Scheme, person, properties);
        context.RequestServices = services;
    }

    /// <summary>Records that the person of the request's session has signed in again. The session keeps its tokens and expiry.</summary>
    public static Task ConfirmAsync(HttpContext context, SignInMethod method)
    {
        if (context.GetIdentity() is not { IsSession: true } identity)
            throw new InvalidOperationException("The request has no session.");
        if (identity.SessionId is not { } session)
            return StartAsync(context, identity, method);

        var properties = new AuthenticationProperties();
        SessionSignIn.Write(properties, new SignInProof(method, Now(context)));
        SessionSignIn.WriteCookie(context, session, properties);
        LogStart(context, context.User);
        identity = SessionSignIn.Read(identity, properties);
        context.SetIdentity(identity);
        context.SetCaller(context.GetCaller()! with { SignIn = identity.SignIn, HasOldSignIn = false });
        return Task.CompletedTask;
    }

    /// <summary>Logs who signed in and from where, because the request log shows only failed requests by default.</summary>
    public static void LogStart(HttpContext context, ClaimsPrincipal person) => context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(Session))
        .LogInformation("{Caller} signed in from {Address}", person.FindFirstValue(SessionClaims.Self), context.Connection.RemoteIpAddress);

    /// <summary>Ends the session of the request's cookie, and removes the cookie from the browser.</summary>
    public static async Task EndAsync(HttpContext context)
    {
        await RevokeAsync(context);
        await context.SignOutAsync(Scheme);
    }

    /// <summary>Ends the session of the request's cookie, if it has one, so that copies of the cookie are refused too.</summary>
    public static async Task RevokeAsync(HttpContext context)
    {
        // The cookie is decrypted here and not authenticated, because the framework also signs in while it authenticates: when a cookie is renewed.
        var options = context.RequestServices.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>().Get(Scheme);
        if (options.CookieManager.GetRequestCookie(context, options.Cookie.Name!) is { } cookie && KeyOf(options.TicketDataFormat.Unprotect(cookie)?.Principal) is { } session)
            await context.RequestServices.GetRequiredService<SessionDirectory>().EndAsync(session);
    }

    /// <summary>Returns what a valid cookie proves; null for a cookie that this version did not write.</summary>
    public static Identity? IdentityOf(ClaimsPrincipal? person, AuthenticationProperties? properties)
    {
        if (person is null || SessionClaims.Read(person) is not { } identity)
            return null;
        return SessionSignIn.Read(identity, properties) with
        {
            Expires = properties?.ExpiresUtc,
            IsSession = true,
            SessionId = IdOf(properties),
            FirstSeenAt = properties?.IssuedUtc ?? DateTimeOffset.UnixEpoch,
        };
    }

    /// <summary>Returns the id of the session; null if the properties have none.</summary>
    public static Guid? IdOf(AuthenticationProperties? properties) => Guid.TryParse(properties?.GetString(Id), out var id) ? id : null;

    private static Guid? KeyOf(ClaimsPrincipal? cookie) => Guid.TryParse(cookie?.FindFirstValue(SessionTickets.KeyClaim), out var id) ? id : null;

    public static void SetNewId(AuthenticationProperties properties, DateTimeOffset now) => properties.SetString(Id, Guid.CreateVersion7(now).ToString());

    private static DateTimeOffset Now(HttpContext context) => context.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
}
