using System.Globalization;
using Approvals.Actors.Cluster;
using Approvals.Application;
using Approvals.Application.Changes;
using Approvals.Application.Health;
using Approvals.Application.Holds;
using Approvals.Application.Lifecycle;
using Approvals.Application.Maintenance;
using Approvals.Host.Auth;
using Approvals.Host.Configuration;
using Approvals.Host.Health;

namespace Approvals.Host.Operations;

public static class OperationsSetup
{
    /// <summary>With the default drain delay of 5 s, a stop takes less than the 30 s that orchestrators usually allow.</summary>
    internal static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(20);

    public static void AddOperations(this WebApplicationBuilder builder, ServiceSettings settings)
    {
        // What this process writes must not depend on the language settings of the machine.
        CultureInfo.DefaultThreadCurrentCulture = CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
        builder.Services.AddSingleton(settings.Cluster);
        builder.Services.AddSingleton(settings.TimeLimits);
        builder.Services.AddSingleton(settings.ClockOffsetFile is { } file ? new SteppedTimeProvider(file) : TimeProvider.System);
        builder.Services.AddTelemetry(settings);
        builder.Services.AddSingleton<DrainState>();
        builder.Services.AddHealthChecks();
        builder.Services.AddSingleton<SchemaGate>();
        builder.Services.AddSingleton<Readiness>();
        builder.Services.AddSingleton(new AccessSettings(builder.Configuration));
        builder.Services.AddSingleton(LoggedSettings.Read(builder.Configuration, settings.Auth));
        builder.Services.AddSingleton<OccurrenceWriter>();
        builder.Services.AddSingleton<IReconciler>(provider => provider.GetRequiredService<OccurrenceWriter>());
        builder.Services.AddSingleton<SchemaPreparation>();
        builder.Services.AddHostedService(provider => provider.GetRequiredService<SchemaPreparation>());
        string?[] notices = [.. settings.Warnings, settings.TimeLimitWarning, TemporaryFolder.FindProblem()];
        List<string> warnings = [.. notices.OfType<string>()];
        builder.Services.AddHostedService(provider => ActivatorUtilities.CreateInstance<StartupLog>(provider, warnings));
        builder.Services.AddSingleton(provider => ActivatorUtilities.CreateInstance<HealthMonitor>(provider, settings));
        builder.Services.AddSingleton<ICheckReports>(provider => provider.GetRequiredService<HealthMonitor>());
        builder.Services.AddHostedService(provider => provider.GetRequiredService<HealthMonitor>());
        builder.Services.AddSingleton<PipelineAccessor>();
        builder.Services.AddSingleton<IStartupFilter>(provider => provider.GetRequiredService<PipelineAccessor>());
        builder.Services.AddHostedService<WarmUp>();
        if (!settings.SkipsPageWarmUp)
            builder.Services.AddHostedService<PageWarmUp>();
        builder.Services.AddHostedService<RebuildJob>();
        if (settings.Database.SqliteFile is not null)
            builder.Services.AddHostedService<SqliteHeartbeat>();
        builder.Services.AddSingleton(provider => ActivatorUtilities.CreateInstance<BootstrapKey>(provider, Console.Out));
        builder.Services.AddHostedService(provider => provider.GetRequiredService<BootstrapKey>());
        builder.Services.AddHostedService(provider => ActivatorUtilities.CreateInstance<SetupLink>(provider, settings, Console.Out));
        builder.Services.AddSingleton<IHostLifetime, DrainingLifetime>();
        builder.Services.AddSingleton<INodeShutdown, HostShutdown>();
        builder.Services.AddHostedService<ClusterLifecycle>();
        builder.Services.Configure<Microsoft.Extensions.Hosting.HostOptions>(host => host.ShutdownTimeout = ShutdownTimeout);
        builder.WebHost.ConfigureKestrel(server =>
        {
            server.AddServerHeader = false;
            server.Limit(settings.Connections, settings.Proxies);
        });
        // The default backlog of 512 refuses part of a burst of 2,000 connections.
        builder.WebHost.UseSockets(sockets => sockets.Backlog = 4096);
    }
}
