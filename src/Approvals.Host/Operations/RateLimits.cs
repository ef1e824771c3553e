using System.Globalization;
using Approvals.Http.Authentication;
using Approvals.Http.Errors;
using Approvals.Http.RateLimiting;
using Approvals.Http.Requests;

namespace Approvals.Host.Operations;

/// <summary>
/// Limits the calls per minute of each principal, and more strictly those of each address without a credential. Each node counts by itself, before a
/// body is read. A refused call has no effect, and its answer says when to call again.
/// </summary>
public static class RateLimits
{
    /// <summary>Must come after authentication, because calls are counted for each caller.</summary>
    public static void UseRateLimits(this IApplicationBuilder app, RateLimitOptions options)
    {
        var named = new PermitBuckets(new RateLimitPolicy("minute", options.PermitsPerMinute), TimeProvider.System);
        var anonymous = new PermitBuckets(new RateLimitPolicy("minute", options.AnonymousPermitsPerMinute), TimeProvider.System);
        app.Use((context, next) =>
        {
            var buckets = context.GetCaller() is null ? anonymous : named;
            if (buckets.Policy.Permits == 0 || !IsCounted(context))
                return next(context);
            if (!buckets.TryTake(PartitionOf(context), out var left))
                return RefuseAsync(context, buckets.Policy, buckets.RetryAfterSeconds);
            buckets.Policy.AddTo(context.Response.Headers, left);
            return next(context);
        });
    }

    /// <summary>Each run of a workload has its own quota, so that one faulty job cannot stop the other jobs of its service.</summary>
    private static string PartitionOf(HttpContext context) => context.GetCaller() switch
    {
        null => RateLimitPolicy.NetworkOf(context.Connection.RemoteIpAddress),
        { Run: { } run } caller => $"run {run} of {caller.Self}",
        var caller => caller.Self.Text,
    };

    private static Task RefuseAsync(HttpContext context, RateLimitPolicy policy, int seconds)
    {
        if (context.Request.IsPageRequest())
            return AnswerPersonAsync(context, policy, seconds);
        var whose = context.GetCaller() is null ? "each unauthenticated IP address" : "each caller";
        var problem = new Problem(ErrorKind.RateLimited, $"Rate limit exceeded: {whose} can make {policy.Permits} requests per minute. Try again in {seconds} s.") { RetryAfter = seconds, Limit = policy };
        return problem.ExecuteAsync(context);
    }

    private static Task AnswerPersonAsync(HttpContext context, RateLimitPolicy policy, int seconds)
    {
        context.Response.Headers.RetryAfter = seconds.ToString(CultureInfo.InvariantCulture);
        policy.AddTo(context.Response.Headers, left: 0, seconds);
        var text = $"No changes were made. Try again in {seconds} seconds.";
        return RefusalPage.WriteAsync(context, StatusCodes.Status429TooManyRequests, "Too many requests", text);
    }

    /// <summary>
    /// Counts API calls, writes, the polls of embedded cards, email links and downloads, because strangers can cause database reads or
    /// large transfers there. Other page reads are not limited.
    /// </summary>
    private static bool IsCounted(HttpContext context)
    {
        var request = context.Request;
        // A directory sends each of thousands of changes once, and those who have left must not wait for the others.
        if (request.IsScimCall() && context.GetCaller() is not null)
            return false;
        return context.Features.Get<WarmUpMark>() is null
            && (request.IsApiCall() || request.Path.StartsWithSegments("/embed/changes", StringComparison.OrdinalIgnoreCase)
                || request.Path.StartsWithSegments("/download", StringComparison.OrdinalIgnoreCase)
                || request.Path.StartsWithSegments("/r", StringComparison.OrdinalIgnoreCase) || !request.IsRead());
    }
}
