using System.Diagnostics;
using System.Globalization;

namespace Approvals.Web.Rendering;

/// <summary>The headers of every page: how long the server took, and that only the person's own browser may cache the page.</summary>
internal static class PageHeaders
{
    private static readonly object Secret = new();

    /// <summary>For a page that Back must not show again, because it contains a secret or the result of a form.</summary>
    public static void KeepOutOfCaches(this HttpContext context) => context.Items[Secret] = true;

    public static async ValueTask<object?> AddAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var started = Stopwatch.GetTimestamp();
        var response = invocation.HttpContext.Response;
        response.OnStarting(() =>
        {
            var took = Stopwatch.GetElapsedTime(started).TotalMilliseconds.ToString("0.0", CultureInfo.InvariantCulture);
            response.Headers.Append("Server-Timing", $"page;dur={took}");
            response.Headers.CacheControl = invocation.HttpContext.Items.ContainsKey(Secret) ? "no-store" : "private, no-cache";
            response.Headers.Append("Vary", $"{Page.FragmentHeader}, Cookie");
            return Task.CompletedTask;
        });
        return await next(invocation);
    }
}
