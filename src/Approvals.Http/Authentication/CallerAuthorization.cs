using Approvals.Http.Errors;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Authorization.Infrastructure;
using Microsoft.AspNetCore.Authorization.Policy;

namespace Approvals.Http.Authentication;

/// <summary>
/// The policy of all routes that need a caller, whom <see cref="CallerMiddleware"/> has found. It is checked before the request is read, so that a stranger
/// learns no more than 401.
/// </summary>
public sealed class CallerAuthorization : IAuthorizationMiddlewareResultHandler
{
    private static readonly AssertionRequirement CallerRequired = new(asked => HasCaller(asked.Resource));

    public static void AddTo(IServiceCollection services)
    {
        services.AddSingleton<IAuthorizationMiddlewareResultHandler, CallerAuthorization>();
        // The framework would create it and its five dependencies for every request, although they have no state.
        services.AddSingleton<IPolicyEvaluator, CallerEvaluator>();
        services.AddAuthorization(options => options.DefaultPolicy = new AuthorizationPolicy([CallerRequired], []));
    }

    public Task HandleAsync(RequestDelegate next, HttpContext context, AuthorizationPolicy policy, PolicyAuthorizationResult authorizeResult) =>
        authorizeResult.Succeeded ? next(context) : (context.GetEndpoint()?.Metadata.GetMetadata<UnauthenticatedResponse>()?.Response ?? Problems.Unauthenticated).ExecuteAsync(context);

    private static bool HasCaller(object? resource) => resource is HttpContext context && context.GetCaller() is not null;

    /// <summary>Accepts a caller without the cost of the framework's handlers, which decide all other cases.</summary>
    private sealed class CallerEvaluator(IAuthorizationService authorization) : PolicyEvaluator(authorization)
    {
        private static readonly Task<PolicyAuthorizationResult> Accepted = Task.FromResult(PolicyAuthorizationResult.Success());

        public override Task<PolicyAuthorizationResult> AuthorizeAsync(
            AuthorizationPolicy policy, AuthenticateResult authenticationResult, HttpContext context, object? resource)
        {
            var needsOnlyCaller = policy.Requirements is [var only] && ReferenceEquals(only, CallerRequired);
            return needsOnlyCaller && HasCaller(resource) ? Accepted : base.AuthorizeAsync(policy, authenticationResult, context, resource);
        }
    }
}
