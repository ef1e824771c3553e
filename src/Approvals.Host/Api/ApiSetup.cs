using Approvals.Application.Allowances;
using Approvals.Application.Commands;
using Approvals.Application.Creation;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Timers;
using Approvals.Channels.Templates;
using Approvals.Domain.Policy;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Api.Binding;
using Approvals.Host.Api.Errors;
using Approvals.Host.Api.Inbound;
using Approvals.Host.Api.OpenApi;
using Approvals.Host.Api.Streaming;
using Approvals.Host.Auth;
using Approvals.Host.Configuration;
using Approvals.Host.Operations;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Host.Api;

/// <summary>Registers the services of the HTTP API and maps its routes.</summary>
public static class ApiSetup
{
    public static IServiceCollection AddApi(this IServiceCollection services, ServiceSettings settings)
    {
        services.AddSingleton(settings.Approvals.Policies).AddSingleton(new AdmissionOptions(settings.Approvals.PolicyRequired));
        services.AddSingleton(new RequestDefaults
        {
            DefaultTimeoutMs = (long)settings.Approvals.DefaultTimeout.TotalMilliseconds,
            DefaultTimeoutAction = settings.Approvals.DefaultTimeoutAction,
            DefaultChannels = settings.Channels.Default,
        });
        return services.AddApi();
    }

    /// <summary>
    /// Stores, readers and the gateway are registered elsewhere. <see cref="RequestDefaults"/>, <see cref="MinimumPolicy"/> and
    /// <see cref="RateLimitOptions"/> keep an earlier registration.
    /// </summary>
    public static IServiceCollection AddApi(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(new RequestDefaults());
        services.TryAddSingleton(MinimumPolicy.None);
        services.TryAddSingleton(new AdmissionOptions());
        services.TryAddSingleton<DatabaseClock>();
        services.TryAddSingleton(new RateLimitOptions());
        services.TryAddSingleton<DrainState>();
        CallerAuthorization.AddTo(services);
        services.AddSingleton<InFlightRequests>();
        services.AddSingleton<AllowanceService>().AddSingleton<ApprovalCommandService>().AddSingleton<HttpCommands>().AddSingleton<NamedPolicyService>().AddSingleton<AdmissionService>();
        services.AddSingleton<ICurrentPolicies>(provider => provider.GetRequiredService<NamedPolicyService>());
        services.AddSingleton<WaitingRequestApprover>();
        services.AddMemoryCache();
        services.AddSingleton<CreateApprovalHandler>().AddSingleton<IdempotentRetries>().AddSingleton<CreateCounts>().AddSingleton<AgentGuard>();
        services.AddSingleton(provider => new CreateLimit(provider.GetRequiredService<CreateCounts>(), provider.GetRequiredService<RateLimitOptions>().CreatesPerMinute));
        services.AddSingleton<ClusterReader>();
        services.AddSingleton<CredentialLifetimes>();
        services.AddSingleton<DecisionWait>();
        services.AddSingleton<ServerSentEvents>();
        services.AddSingleton<Confirmation>();
        services.AddSingleton<StreamHub>().AddSingleton<StreamSession>().AddSingleton<StreamPoll>();
        return services.AddOpenApiDescription();
    }

    /// <summary>Must come after authentication.</summary>
    public static void MapApi(this WebApplication app)
    {
        app.UseMiddleware<ProblemMiddleware>();
        app.UseAuthorization();
        app.MapOpenApiDescription();
        app.UseWebSockets();
        var approvals = app.MapGroup("/api/approvals").WithTags("Approvals").RequireCaller();
        approvals.MapApprovals();
        approvals.MapVoting();
        approvals.MapDelegation();
        approvals.MapComments();
        approvals.MapDecisions();
        approvals.MapPending();
        approvals.MapHistory();
        approvals.MapAudit();
        approvals.MapStatistics();
        var api = app.MapGroup("/api").WithTags("Approvals").RequireCaller();
        api.MapDeliveries();
        api.MapNotifications();
        api.MapPreferences();
        api.MapNamedPolicies();
        api.MapAllowances();
        api.MapCluster();
        api.MapStream();
    }

    /// <summary>Maps the routes for operators that concern the service itself and not one approval.</summary>
    public static void MapOperatorApi(this WebApplication app)
    {
        // The store is created now, so that an invalid template stops the start.
        app.Services.GetRequiredService<TemplateStore>();
        var operators = app.MapGroup("/api").WithTags("Approvals").RequireCaller().RequireRole(Roles.Operator, "operator");
        operators.MapKeys();
        operators.MapPeople();
        operators.MapTemplates();
        operators.MapWebhooks();
    }

    /// <summary>Maps the endpoints for people who answer a message (Slack, mail link) instead of calling the API, and for GitHub.</summary>
    public static void MapInbound(this WebApplication app)
    {
        app.MapSlack();
        app.MapGitHub();
        app.MapConfirmations();
    }
}
