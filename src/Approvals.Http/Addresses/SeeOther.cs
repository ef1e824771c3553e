namespace Approvals.Http.Addresses;

/// <summary>Answers a POST with 303 and the next page. When that page is reloaded, the browser does not post again.</summary>
/// <param name="path">From the service's own root.</param>
public sealed class SeeOther(string path) : IResult
{
    public string Path => path;

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.StatusCode = StatusCodes.Status303SeeOther;
        httpContext.Response.Headers.Location = httpContext.Links().To(path);
        return Task.CompletedTask;
    }
}
