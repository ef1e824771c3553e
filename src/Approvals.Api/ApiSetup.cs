using Approvals.Api.Accounts;
using Approvals.Api.Agents;
using Approvals.Api.Allowances;
using Approvals.Api.Audit;
using Approvals.Api.Changes;
using Approvals.Api.Cluster;
using Approvals.Api.Commands;
using Approvals.Api.Comments;
using Approvals.Api.Creation;
using Approvals.Api.Decisions;
using Approvals.Api.Delegations;
using Approvals.Api.Deliveries;
using Approvals.Api.Deployments;
using Approvals.Api.Evidence;
using Approvals.Api.Freezes;
using Approvals.Api.GitHub;
using Approvals.Api.Keys;
using Approvals.Api.Membership;
using Approvals.Api.NamedPolicies;
using Approvals.Api.Notifications;
using Approvals.Api.OpenApi;
using Approvals.Api.PersonalData;
using Approvals.Api.Preferences;
using Approvals.Api.Reading;
using Approvals.Api.Reporting;
using Approvals.Api.Requests;
using Approvals.Api.Slack;
using Approvals.Api.Starting;
using Approvals.Api.Statistics;
using Approvals.Api.TwoPerson;
using Approvals.Api.Voting;
using Approvals.Application.AdminLog;
using Approvals.Application.Deliveries;
using Approvals.Application.Deployments;
using Approvals.Application.Lifecycle;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Protection;
using Approvals.Application.Timers;
using Approvals.Channels;
using Approvals.Channels.Templates;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Authentication;
using Approvals.Http.Binding;
using Approvals.Http.RateLimiting;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Api;

/// <summary>Registers the services of the HTTP API and maps its routes.</summary>
public static class ApiSetup
{
    /// <summary>
    /// Stores, readers and the gateway are registered elsewhere. <see cref="RequestDefaults"/>, <see cref="MinimumPolicy"/> and
    /// <see cref="RateLimitOptions"/> keep an earlier registration.
    /// </summary>
    public static IServiceCollection AddApi(this IServiceCollection services)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddSingleton(new RequestDefaults { KnownChannels = ChannelTypes.Names });
        services.TryAddSingleton(MinimumPolicy.None);
        services.TryAddSingleton(new AdmissionOptions());
        services.TryAddSingleton<DatabaseClock>();
        services.TryAddSingleton(new RateLimitOptions());
        services.TryAddSingleton<DrainState>();
        services.TryAddSingleton<IProtectedCalls, UnprotectedCalls>();
        CallerAuthorization.AddTo(services);
        return services.AddSingleton(ApiJson.Types).AddSingleton<CredentialLifetimes>()
            .AddSingleton<DeliveryRetries>()
            .AddCommands()
            .AddCreation()
            .AddNamedPolicies()
            .AddAllowances()
            .AddFreezes()
            .AddDecisions()
            .AddSingleton<DeploymentOverview>()
            .AddSingleton<StartWait>()
            .AddSingleton<RunWait>()
            .AddAudit()
            .AddEvidence()
            .AddChanges()
            .AddCluster()
            .AddKeys()
            .AddAgents()
            .AddPersonalData()
            .AddMembership()
            .AddOpenApiDescription();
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
        approvals.MapStarts();
        approvals.MapDecisions();
        approvals.MapResults();
        approvals.MapPending();
        approvals.MapHistory();
        approvals.MapAudit();
        approvals.MapStatistics();
        var api = app.MapGroup("/api").WithTags("Approvals").RequireCaller();
        api.MapCaller();
        api.MapBaseline();
        api.MapDeployments();
        api.MapDeliveries();
        api.MapEvidence();
        api.MapAdminLog();
        api.MapKeyList();
        api.MapNotifications();
        api.MapPreferences();
        api.MapMembership();
        api.MapNamedPolicies();
        api.MapAllowances();
        api.MapFreezes();
        api.MapFreezeSchedules();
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
        operators.MapInvitations();
        operators.MapUnlock();
        operators.MapPersonChanges();
        operators.MapGroupChanges();
        operators.MapPeople();
        operators.MapTemplates();
        operators.MapWebhooks();
        operators.MapApply();
    }

    /// <summary>Maps the endpoints that Slack and GitHub call.</summary>
    public static void MapInbound(this WebApplication app)
    {
        app.MapSlack();
        app.MapGitHub();
    }
}
