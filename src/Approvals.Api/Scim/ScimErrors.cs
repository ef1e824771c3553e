using Approvals.Http.Errors;

namespace Approvals.Api.Scim;

/// <summary>Turns what goes wrong in the handlers of SCIM into its errors, because its clients do not read problem documents.</summary>
internal sealed class ScimErrors(ILogger<ScimErrors> log) : IEndpointFilter
{
    public async ValueTask<object?> InvokeAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (ScimException refused)
        {
            // Administrators see these in the log of their directory, and look here when that says too little.
            log.LogInformation("SCIM: {Method} {Path} was rejected with {Status}: {Reason}", context.HttpContext.Request.Method, context.HttpContext.Request.Path.Value, refused.Status, refused.Message);
            return ScimAnswer.Error(refused.Status, refused.Type, refused.Message);
        }
        catch (Exception failure) when (!BrokenBody.IsCauseOf(failure) && !context.HttpContext.RequestAborted.IsCancellationRequested)
        {
            var problem = Problems.Of(failure);
            if (problem.Kind == ErrorKind.Internal)
                log.LogError(failure, "A SCIM request failed with an unexpected error.");
            var type = problem.Status == StatusCodes.Status400BadRequest ? "invalidSyntax" : null;
            return ScimAnswer.Error(problem.Status, type, problem.Detail, problem.RetryAfter);
        }
    }
}
