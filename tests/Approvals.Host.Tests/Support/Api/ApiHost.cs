using Approvals.Api;
using Approvals.Api.Hooks;
using Approvals.Api.Mcp;
using Approvals.Application.AdminLog;
using Approvals.Application.Allowances;
using Approvals.Application.Changes;
using Approvals.Application.Cluster;
using Approvals.Application.Deliveries;
using Approvals.Application.Deployments;
using Approvals.Application.Gateway;
using Approvals.Application.Holds;
using Approvals.Application.Idempotency;
using Approvals.Application.Journal;
using Approvals.Application.Lifecycle;
using Approvals.Application.NamedPolicies;
using Approvals.Application.Notifications;
using Approvals.Application.People;
using Approvals.Application.Preferences;
using Approvals.Application.Reading;
using Approvals.Application.Review;
using Approvals.Application.Setup;
using Approvals.Channels;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Http.Addresses;
using Approvals.Http.Authentication;
using Approvals.Http.Requests;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace Approvals.Host.Tests.Support.Api;

/// <summary>Runs only the API, in this process: the real endpoints over in-memory fakes. Request headers name the caller.</summary>
public sealed class ApiHost : IDisposable
{
    private readonly WebApplication app;
    private int generatedDocuments;

    public ApiHost()
        : this(MinimumPolicy.None, new RequestDefaults())
    {
    }

    internal ApiHost(MinimumPolicy minimum, RequestDefaults defaults)
    {
        Reader = new FakeReader(World);
        World.Collected = Deliveries;
        var access = new MemoryAccess(Time);
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseTestServer();
        builder.Logging.ClearProviders().AddProvider(Log);
        builder.Services.AddSingleton<TimeProvider>(Time).AddSingleton(minimum).AddSingleton(Recent);
        builder.Services.AddSingleton(defaults with { KnownChannels = ChannelTypes.Names });
        builder.Services.AddSingleton<IApprovalGateway>(World).AddSingleton<IChangeFeed>(World.Feed).AddSingleton<IApprovalReader>(Reader).AddSingleton<IRecentCreates>(Reader);
        builder.Services.AddSingleton<INotificationStore>(Deliveries).AddSingleton<IDeliveryLog>(Deliveries).AddSingleton<IPreferenceStore>(Deliveries)
            .AddSingleton<IIdempotencyKeyStore>(Deliveries).AddSingleton<ICollectedDecisions>(Deliveries);
        builder.Services.AddSingleton<INamedPolicyStore>(new FakePolicies(access.Versions)).AddSingleton<IJournal>(World).AddSingleton<IOlderVersions>(new NoOlderVersions());
        builder.Services.AddSingleton<IAdminLog, MemoryAdminLog>().AddSingleton<ISupersededRequests, NoSupersededRequests>();
        builder.Services.AddSingleton<IEarlierAttempts, NoEarlierAttempts>().AddSingleton<IStartGroups, NoStartGroups>();
        builder.Services.AddSingleton<IFreezeStore, NoFreezes>().AddSingleton<IReadyRequests, NoFreezes>().AddSingleton<FreezeCache>();
        access.AddTo(builder.Services);
        builder.Services.AddSingleton<IAllowances>(new NoAllowances()).AddSingleton<IStandingRights>(new NoAllowances()).AddSingleton<IWaitingRequestObserver>(new NoAllowances());
        builder.Services.AddSingleton(new Links(null, () => []));
        builder.Services.AddApi().AddMcp();
        builder.Services.AddSingleton(new ApproverDirectory(members: null!, managers: null!, departures: null!, persons: null!));
        builder.Services.AddSingleton(new DeploymentOverview(store: null!, policies: null!, freezes: null!, clock: null!));
        builder.Services.AddSingleton(new NamesakeFinder(new NoMembers()));
        builder.Services.AddSingleton(new NewInstallationDefaults(new NewInstallation(), channels: null));
        builder.Services.AddSingleton(new RequestNoticeReader(requests: null!, displayNames: null!, groups: null!));
        builder.Services.Configure<OpenApiOptions>("v1", options => options.AddDocumentTransformer((_, _, _) =>
        {
            Interlocked.Increment(ref generatedDocuments);
            return Task.CompletedTask;
        }));
        app = builder.Build();
        app.Use((context, next) =>
        {
            if (context.Request.Headers["X-User"] is [{ } user])
                context.SetCaller(CallerOf(user, context.Request.Headers["X-Groups"], context.Request.Headers["X-Roles"]));
            if (context.Request.Headers.ContainsKey("X-Expires-Now"))
                context.SetCallerEnd(Time.GetUtcNow());
            return next(context);
        });
        app.UseRequestBodies();
        app.UseRouting();
        app.MapApi();
        app.MapMcpEndpoint();
        app.MapHooks();
        app.StartAsync().GetAwaiter().GetResult();
    }

    internal InMemoryGateway World { get; } = new();

    internal FakeReader Reader { get; }

    internal RecentCommits Recent { get; } = new();

    internal FakeDeliveries Deliveries { get; } = new();

    internal ManualTime Time { get; } = new();

    internal CollectingLog Log { get; } = new();

    /// <summary>How often the OpenAPI document was generated.</summary>
    internal int GeneratedDocuments => generatedDocuments;

    public DrainState Drain => app.Services.GetRequiredService<DrainState>();

    public HttpClient Anonymous() => app.GetTestClient();

    /// <param name="roles">Names of <see cref="Roles"/>, separated by commas.</param>
    public HttpClient As(string user, string roles = "Requester, Approver", string groups = "")
    {
        var client = app.GetTestClient();
        client.DefaultRequestHeaders.Add("X-User", user);
        client.DefaultRequestHeaders.Add("X-Roles", roles);
        client.DefaultRequestHeaders.Add("X-Groups", groups);
        return client;
    }

    public void Dispose() => ((IDisposable)app).Dispose();

    private static Caller CallerOf(string user, string? groups, string? roles)
    {
        var self = Principal.Parse(user.Contains(':', StringComparison.Ordinal) ? user : "user:" + user);
        var names = (groups ?? "").Split(',', StringSplitOptions.RemoveEmptyEntries);
        return new Caller(self, [.. names.Select(Principal.Group)], Enum.Parse<Roles>(roles ?? "None"), Channel.Api) { Address = "203.0.113.7" };
    }
}
