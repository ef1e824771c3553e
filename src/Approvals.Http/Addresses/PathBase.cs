namespace Approvals.Http.Addresses;

/// <summary>Gives each request the base that <c>PublicUrl</c> has.</summary>
public static class PathBase
{
    public static IServiceCollection AddLinks(this IServiceCollection services, Uri? publicUrl) =>
        services.AddSingleton(provider => new Links(publicUrl, () => RoutesOf(provider.GetRequiredService<EndpointDataSource>())));

    /// <summary>
    /// Must come before every middleware that reads the path. The request gets the base even when the proxy removed it, because the framework writes
    /// its own cookies and addresses below the base.
    /// </summary>
    public static void UsePathBase(this WebApplication app)
    {
        var links = app.Services.GetRequiredService<Links>();
        if (links.Base.Length == 0)
            return;
        app.Use((context, next) =>
        {
            var request = context.Request;
            request.PathBase = links.Base;
            // With the constructor, because the conversion from a text would decode the path a second time.
            request.Path = new PathString(links.RemoveBase(request.Path.Value ?? ""));
            return next(context);
        });
    }

    public static Links Links(this HttpContext context) => context.RequestServices.GetRequiredService<Links>();

    /// <summary>The page that describes the API comes from a middleware and has no endpoint, so its path is added here.</summary>
    private static IEnumerable<string> RoutesOf(EndpointDataSource source) =>
        source.Endpoints.OfType<RouteEndpoint>().Select(endpoint => "/" + endpoint.RoutePattern.RawText!.Trim('/')).Append("/docs");
}
