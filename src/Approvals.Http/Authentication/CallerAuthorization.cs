using Approvals.Http.Errors;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Policy;

namespace Approvals.Http.Authentication;

/// <summary>
/// The policy of all routes that need a caller, whom <see cref="CallerMiddleware"/> has found. It is checked before the request is read, so that a stranger
/// learns no more than 401.
/// </summary>
public sealed class CallerAuthorization : IAuthorizationMiddlewareResultHandler
{
    public static void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IAuthorizationMiddlewareResultHandler, CallerAuthorization>();
        // The framework would create it and its five dependencies for every request, although they have no state.
        services.AddSingleton<IPolicyEvaluator, PolicyEvaluator>();
        services.AddAuthorization(options => options.DefaultPolicy = new AuthorizationPolicyBuilder().RequireAssertion(asked => asked.Resource is HttpContext context && context.GetCaller() is not null).Build());
    }

    public Task HandleAsync(RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult authorizeResult) =>
        authorizeResult.Succeeded ? next(context) : (context.GetEndpoint()?.Metadata.GetMetadata<UnauthenticatedResponse>()?.Response ?? Problems.Unauthenticated).ExecuteAsync(context);
}
