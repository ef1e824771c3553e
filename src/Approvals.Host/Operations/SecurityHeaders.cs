using Approvals.Http.Requests;

namespace Approvals.Host.Operations;

/// <summary>Adds the headers that restrict what a browser does with an answer.</summary>
public static class SecurityHeaders
{
    /// <summary>Scripts, styles and requests only from and to this service, no inline code, and no frame around our pages.</summary>
    private const string Pages =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; manifest-src 'self'; "
        + "form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /// <summary>For the description of the API, because the library that shows it sets inline styles.</summary>
    private const string Docs =
        "default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src 'self'; connect-src 'self'; "
        + "form-action 'none'; base-uri 'none'; frame-ancestors 'none'";

    private const string Permissions =
        "accelerometer=(), camera=(), display-capture=(), geolocation=(), gyroscope=(), magnetometer=(), microphone=(), midi=(), payment=(), usb=()";

    /// <summary>Must come before everything else, so that refusals have these headers too.</summary>
    public static void UseSecurityHeaders(this IApplicationBuilder app) => app.Use((context, next) =>
    {
        Add(context.Request, context.Response.Headers);
        return next(context);
    });

    private static void Add(HttpRequest request, IHeaderDictionary headers)
    {
        headers.XContentTypeOptions = "nosniff";
        // Not "no-referrer", because browsers would then hide the origin of our own forms too.
        headers["Referrer-Policy"] = "same-origin";
        headers["Cross-Origin-Resource-Policy"] = IsUnder(request, "/embed") ? "cross-origin" : "same-origin";
        if (request.IsHttps)
            headers.StrictTransportSecurity = "max-age=31536000";
        // An approval may be confidential, and a cached answer would be out of date.
        if (request.IsApiCall())
        {
            headers.CacheControl = "no-store";
            headers.ContentSecurityPolicy = "default-src 'none'; frame-ancestors 'none'";
            return;
        }

        headers.ContentSecurityPolicy = IsUnder(request, "/docs") && !IsUnder(request, "/docs/guide") ? Docs : Pages;
        headers["Permissions-Policy"] = Permissions;
        headers["Cross-Origin-Opener-Policy"] = "same-origin";
    }

    private static bool IsUnder(HttpRequest request, string path) => request.Path.StartsWithSegments(path, StringComparison.OrdinalIgnoreCase);
}
