using Microsoft.AspNetCore.Http.Features;
using Microsoft.Net.Http.Headers;

namespace Approvals.Http.Requests;

/// <summary>Corrects what the headers of a request say about its body.</summary>
public static class RequestBodies
{
    public const int MaxBytes = 256 * 1024;

    /// <summary>Must come before routing, which refuses content types.</summary>
    public static void UseRequestBodies(this WebApplication app) => app.Use((context, next) =>
    {
        var request = context.Request;
        // Many clients name the type of a form with every POST, also when they send no body.
        if (request.IsApiCall() && (request.ContentLength == 0 || context.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false }))
            request.ContentType = null;
        else if (request.IsApiCall() && HasBearerToken(request) && HasDefaultType(request))
            request.ContentType = "application/json";
        // The server closes the connection after a body that it did not read, so the client must not send its next request there.
        if (request.ContentLength > MaxBytes && HttpProtocol.IsHttp11(request.Protocol))
            context.Response.Headers.Connection = "close";
        return next(context);
    });

    /// <summary>Another site can make a browser send a cookie with plain text, but never a token.</summary>
    private static bool HasBearerToken(HttpRequest request) =>
        request.Headers.Authorization.ToString().StartsWith("Bearer ", StringComparison.OrdinalIgnoreCase);

    /// <summary>True for what <c>fetch</c> and similar functions send if the caller names no type.</summary>
    private static bool HasDefaultType(HttpRequest request)
    {
        if (string.IsNullOrEmpty(request.ContentType))
            return true;
        return MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
            && type.MediaType.Equals("text/plain", StringComparison.OrdinalIgnoreCase)
            && (!type.Charset.HasValue || type.Charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase));
    }
}
