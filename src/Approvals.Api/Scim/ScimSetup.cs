using Approvals.Application.Scim;
using Approvals.Http.Authentication;
using Approvals.Http.Authentication.Scim;
using Microsoft.AspNetCore.Mvc;

namespace Approvals.Api.Scim;

/// <summary>The company's directory writes here who works there, and in which groups (SCIM 2.0, RFC 7643 and 7644).</summary>
public static class ScimSetup
{
    public static IServiceCollection AddScim(this IServiceCollection services, ScimOptions? options) => services
        .AddSingleton(new DirectoryOptions(options is not null, options?.DecidesGroups ?? true))
        .AddSingleton<ScimUsers>().AddSingleton<ScimGroups>().AddSingleton<ScimResources>();

    /// <summary>Must come after <c>MapApi</c>. Without a token there is no such route.</summary>
    public static void MapScim(this WebApplication app, ScimOptions? options)
    {
        if (options is null)
            return;
        // They are described by the RFC and by their own schemas.
        var scim = app.MapGroup(ScimResources.Path).RequireAuthorization().ExcludeFromDescription()
            .WithMetadata(new RequestSizeLimitAttribute(ScimRequest.MaxBytes + 1), new UnauthenticatedResponse(ScimAnswer.Unauthenticated)).AddEndpointFilter<RouteGroupBuilder, ScimErrors>();
        scim.MapDiscovery();
        scim.MapUsers();
        scim.MapGroups();
    }
}
