using Approvals.Application.Cluster;
using Approvals.Application.TwoPerson;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Http.Requests;
using Approvals.Web.Errors;
using Approvals.Web.Rendering;

namespace Approvals.Web.Guards;

/// <summary>Answers failed page requests with an error page that says what the person can do.</summary>
internal static class PageFaults
{
    public static async ValueTask<object?> CatchAsync(EndpointFilterInvocationContext invocation, EndpointFilterDelegate next)
    {
        var context = invocation.HttpContext;
        try
        {
            return await next(invocation);
        }
        catch (ApprovalRequiredException required)
        {
            return new SeeOther($"/approvals/{required.Approval.Id}");
        }
        catch (Exception fault) when (!context.RequestAborted.IsCancellationRequested && !BrokenBody.IsCauseOf(fault))
        {
            var problem = Problems.Of(fault);
            if (problem.Kind == ErrorKind.Internal)
                context.RequestServices.GetRequiredService<ILogger<ErrorPage>>().LogError(fault, "Unhandled error while rendering a page.");
            if (problem.RetryAfter is { } seconds)
                context.Response.Headers.RetryAfter = seconds.ToString(System.Globalization.CultureInfo.InvariantCulture);
            var error = ErrorModel.Of(problem, context);
            return Page.Of<ErrorPage>(fault is OlderVersionException ? error with { Text = fault.Message } : error, problem.Status);
        }
    }

    /// <summary>Answers an unknown address with an error page when the client accepts HTML. Other clients get the empty 404.</summary>
    public static async Task AnswerUnknownAsync(HttpContext context, RequestDelegate next)
    {
        await next(context);
        if (context.Response is { StatusCode: StatusCodes.Status404NotFound, HasStarted: false } && context.GetEndpoint() is null && context.Request.IsRead() && context.Request.WantsPage())
            await Page.Of<ErrorPage>(ErrorModel.Unknown, StatusCodes.Status404NotFound).ExecuteAsync(context);
    }

    /// <summary>
    /// Refuses a request without a valid Host header, because rendering a page needs the page's own address. Health checks are exempt, because load
    /// balancers often send no Host header.
    /// </summary>
    public static Task RequireHostAsync(HttpContext context, RequestDelegate next) =>
        context.Request.Path.StartsWithSegments("/health", StringComparison.OrdinalIgnoreCase)
        || context.Request.HasValidHost()
            ? next(context)
            : new Problem(ErrorKind.InvalidRequest, "The Host header is not a valid host name.").ExecuteAsync(context);
}
