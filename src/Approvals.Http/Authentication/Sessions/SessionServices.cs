using Approvals.Application.Callers;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication.Personal;
using Approvals.Http.Authentication.SignIn;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;

namespace Approvals.Http.Authentication.Sessions;

public static class SessionServices
{
    /// <summary>The header in which scripts send the antiforgery token of a form.</summary>
    public const string AntiforgeryHeader = "X-Antiforgery";

    public static IServiceCollection AddSessions(this IServiceCollection services, OidcOptions? oidc, Uri? publicUrl, IReadOnlyList<string> corsOrigins)
    {
        services.AddSingleton(new Origins(publicUrl, corsOrigins));
        services.AddCors();
        services.AddAuthentication().AddCookie(Session.Scheme, cookie => Configure(cookie, publicUrl)).AddOidc(oidc, publicUrl);
        services.AddSingleton<SessionTickets>().AddOptions<CookieAuthenticationOptions>(Session.Scheme)
            .Configure<SessionTickets>((cookie, tickets) => cookie.SessionStore = tickets);
        services.AddSingleton<PersonalTokens>().AddSingleton<DeviceFlow>();
        services.AddAuthentication().AddScheme<AuthenticationSchemeOptions, PersonalTokenHandler>(PersonalTokenHandler.SchemeName, null);
        services.AddAntiforgery(forgery => Configure(forgery, publicUrl));
        return services;
    }

    private static void Configure(CookieAuthenticationOptions options, Uri? publicUrl)
    {
        Protect(options.Cookie, Session.CookieName(publicUrl), publicUrl);
        options.ExpireTimeSpan = Session.Lifetime;
        options.SlidingExpiration = false;
        options.Events.OnValidatePrincipal = context => context.HttpContext.RequestServices.GetService<OidcRecheck>()?.ValidateAsync(context) ?? Task.CompletedTask;
        options.Events.OnSigningIn = BeginAsync;
        options.Events.OnSignedIn = StoreRights;
        // Pages redirect to the sign-in themselves. Programs get 401 and never a redirect.
        options.Events.OnRedirectToLogin = context => Refuse(context, StatusCodes.Status401Unauthorized);
        options.Events.OnRedirectToAccessDenied = context => Refuse(context, StatusCodes.Status403Forbidden);
    }

    /// <summary>A sign-in begins a new session and ends the one that the browser had. A renewed session stays the same.</summary>
    private static async Task BeginAsync(CookieSigningInContext context)
    {
        if (Session.IdOf(context.Properties) is not null)
            return;
        await Session.RevokeAsync(context.HttpContext);
        Session.SetNewId(context.Properties, context.HttpContext.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow());
        SessionView.Remember(context.Properties, context.HttpContext);
    }

    /// <summary>Stores the newest rights of the person. This also runs after the provider was asked again, because groups change.</summary>
    private static Task StoreRights(CookieSignedInContext context) => Session.IdentityOf(context.Principal, context.Properties) is { } identity
        ? context.HttpContext.RequestServices.GetRequiredService<CallerResolver>().RecordAsync(identity)
        : Task.CompletedTask;

    private static void Configure(AntiforgeryOptions options, Uri? publicUrl)
    {
        Protect(options.Cookie, Session.CookieName(publicUrl) + "-form", publicUrl);
        options.HeaderName = AntiforgeryHeader;
        // The header X-Frame-Options would only be weaker than the content security policy, which forbids every frame around our pages.
        options.SuppressXFrameOptionsHeader = true;
    }

    private static void Protect(CookieBuilder cookie, string name, Uri? publicUrl)
    {
        cookie.Name = name;
        cookie.Path = Links.BaseOf(publicUrl) is { Length: > 0 } path ? path : "/";
        cookie.HttpOnly = true;
        cookie.SameSite = SameSiteMode.Lax;
        cookie.SecurePolicy = publicUrl?.Scheme == Uri.UriSchemeHttps ? CookieSecurePolicy.Always : CookieSecurePolicy.SameAsRequest;
        cookie.IsEssential = true;
    }

    private static Task Refuse(RedirectContext<CookieAuthenticationOptions> context, int status)
    {
        context.Response.StatusCode = status;
        return Task.CompletedTask;
    }
}
