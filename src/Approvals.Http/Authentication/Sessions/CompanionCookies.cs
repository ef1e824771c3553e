using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.Options;

namespace Approvals.Http.Authentication.Sessions;

/// <summary>Cookies with the prefix, path and protection of the session cookie. A suffix distinguishes their names.</summary>
public static class CompanionCookies
{
    public static void Append(HttpContext context, string suffix, string value, TimeSpan lifetime)
    {
        var session = SessionCookieOf(context);
        var options = session.Build(context);
        options.MaxAge = lifetime;
        context.Response.Cookies.Append(session.Name + suffix, value, options);
    }

    public static void Delete(HttpContext context, string suffix)
    {
        var session = SessionCookieOf(context);
        context.Response.Cookies.Delete(session.Name + suffix, session.Build(context));
    }

    public static string? Find(HttpContext context, string suffix) => context.Request.Cookies[SessionCookieOf(context).Name + suffix];

    private static CookieBuilder SessionCookieOf(HttpContext context) =>
        context.RequestServices.GetRequiredService<IOptionsMonitor<CookieAuthenticationOptions>>().Get(Session.Scheme).Cookie;
}
