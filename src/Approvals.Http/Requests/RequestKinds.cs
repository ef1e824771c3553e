namespace Approvals.Http.Requests;

/// <summary>Tells kinds of requests apart.</summary>
public static class RequestKinds
{
    public static bool IsApiCall(this HttpRequest request) => request.Path.StartsWithSegments("/api", StringComparison.OrdinalIgnoreCase);

    /// <summary>Calls of the company's directory.</summary>
    public static bool IsScimCall(this HttpRequest request) => request.Path.StartsWithSegments("/scim", StringComparison.OrdinalIgnoreCase);

    /// <summary>Health checks and metrics, which need no caller, and must answer above all when the database does not.</summary>
    public static bool IsProbe(this HttpRequest request) =>
        request.Path.StartsWithSegments("/health", StringComparison.OrdinalIgnoreCase) || request.Path.StartsWithSegments("/metrics", StringComparison.OrdinalIgnoreCase);

    /// <summary>True for a request that changes nothing.</summary>
    public static bool IsRead(this HttpRequest request) => HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method);

    /// <summary>True when an open page sent the request by itself, so that it does not show that a person sits there.</summary>
    public static bool IsInBackground(this HttpRequest request) =>
        request.Headers.ContainsKey("X-Background") || request.Path.Equals("/api/stream", StringComparison.OrdinalIgnoreCase) || request.Path.Equals("/api/notifications/count", StringComparison.OrdinalIgnoreCase);

    /// <summary>True when a browser sent the request to show the answer to a person.</summary>
    public static bool WantsPage(this HttpRequest request) => request.Headers.Accept.ToString().Contains("text/html", StringComparison.OrdinalIgnoreCase);

    /// <summary>True if a refusal should be a page instead of a problem document.</summary>
    public static bool IsPageRequest(this HttpRequest request) => !request.IsApiCall() && request.WantsPage();

    /// <summary>True if the request has the Host header that rendering a page needs.</summary>
    public static bool HasValidHost(this HttpRequest request) =>
        Uri.TryCreate($"{request.Scheme}://{request.Host}/", UriKind.Absolute, out _);

    /// <summary>Adds middleware that calls of the API do not pass.</summary>
    public static void UseOutsideApi(this IApplicationBuilder app, Action<IApplicationBuilder> configure) =>
        app.UseWhen(context => !context.Request.IsApiCall(), configure);
}
