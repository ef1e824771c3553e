using Microsoft.AspNetCore.Http.Features;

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
        // The server closes the connection after a body that it did not read, so the client must not send its next request there.
        if (request.ContentLength > MaxBytes && HttpProtocol.IsHttp11(request.Protocol))
            context.Response.Headers.Connection = "close";
        return next(context);
    });
}
