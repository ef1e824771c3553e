using Approvals.Http.Authentication;
using Approvals.Http.Errors;
using Approvals.Http.Requests;

namespace Approvals.Http.Binding;

/// <summary>
/// Turns the exceptions of endpoints into problem documents. When the client has disconnected, nothing is answered and nothing is logged. The exception
/// handler of the framework is not used, because it removes the headers of the answer, such as <c>RateLimit</c>, and logs each refusal as an error.
/// </summary>
public sealed class ProblemMiddleware(RequestDelegate next, ILogger<ProblemMiddleware> logger)
{
    public async Task InvokeAsync(HttpContext context)
    {
        try
        {
            await next(context);
            if (IsRefusedMethod(context))
                AllowedMethods.Complete(context);
            if (RefusedByRouting(context) is { } problem)
                await problem.ExecuteAsync(context);
        }
        catch (Exception failure) when (BrokenBody.IsCauseOf(failure))
        {
            await BrokenBody.CloseAsync(context, Problems.Of(failure));
        }
        catch (Exception) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client has disconnected, so there is nobody to answer.
        }
        catch (Exception failure)
        {
            await AnswerAsync(context, failure);
        }
    }

    /// <summary>
    /// Routing refuses unknown methods and content types before an endpoint runs, and its answer has no body. This returns the missing problem.
    /// </summary>
    private static Problem? RefusedByRouting(HttpContext context) =>
        context.Response.HasStarted || !IsForPrograms(context.Request) ? null : context.Response.StatusCode switch
        {
            StatusCodes.Status405MethodNotAllowed => Problems.MethodNotAllowed,
            StatusCodes.Status415UnsupportedMediaType => context.GetCaller() is null ? Problems.Unauthenticated : Problems.UnsupportedMediaType,
            _ => null,
        };

    private static bool IsForPrograms(HttpRequest request) => request.IsApiCall() || request.Path.StartsWithSegments("/mcp", StringComparison.OrdinalIgnoreCase);

    private static bool IsRefusedMethod(HttpContext context) =>
        !context.Response.HasStarted && context.Response is { StatusCode: StatusCodes.Status405MethodNotAllowed, Headers.Allow.Count: > 0 };

    private async Task AnswerAsync(HttpContext context, Exception failure)
    {
        var problem = Problems.Of(failure);
        if (problem.Kind == ErrorKind.Internal)
            logger.LogError(failure, "A request failed with an unexpected error.");
        else if (problem.Kind == ErrorKind.Unavailable)
            logger.LogWarning("A request failed with 503 and can be retried: {Reason}", failure.Message);
        if (context.Response.HasStarted && context.GetEndpoint()?.Metadata.GetMetadata<ProblemForm>() is null)
            // The answer has begun. The connection is aborted, so that the client does not take a part of the answer for all of it.
            context.Abort();
        else
            await problem.ExecuteAsync(context);
    }
}

/// <summary>What routing leaves out of its answer to an unknown method.</summary>
internal static class AllowedMethods
{
    /// <summary>Adds to Allow what every address knows beside its own methods, and answers OPTIONS with it.</summary>
    public static void Complete(HttpContext context)
    {
        var methods = context.Response.Headers.Allow.ToString().Split(", ");
        context.Response.Headers.Allow = string.Join(", ", [.. methods, .. methods.Contains(HttpMethods.Get) ? [HttpMethods.Head] : Array.Empty<string>(), HttpMethods.Options]);
        if (HttpMethods.IsOptions(context.Request.Method))
            context.Response.StatusCode = StatusCodes.Status200OK;
    }
}
