using System.Diagnostics;
using System.Diagnostics.Metrics;
using Approvals.Actors.Changes;
using Approvals.Actors.Cluster;
using Approvals.Application;
using Approvals.Application.Cluster;
using Approvals.Application.Lifecycle;
using Approvals.Application.People;
using Approvals.Application.Reading;
using Approvals.Domain.Principals;
using Approvals.Host.Configuration;
using Approvals.Http.Requests;
using Approvals.Storage;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace Approvals.Host.Operations;

/// <summary>
/// Exports metrics as Prometheus text at <c>/metrics</c>. If <c>OTEL_EXPORTER_OTLP_ENDPOINT</c> names a collector, metrics and traces are also sent
/// there; without it no trace is recorded.
/// </summary>
public static class Telemetry
{
    /// <summary>Matches the names of all meters and activity sources of this service.</summary>
    private const string Own = "Approvals.*";

    public static void AddTelemetry(this IServiceCollection services, ServiceSettings settings)
    {
        services.AddHostedService<ServiceGauges>();
        if (settings.MetricsPort is { } port)
            services.AddHostedService(provider => new MetricsPortCheck(port, provider.GetRequiredService<IServer>()));
        var telemetry = services.AddOpenTelemetry()
            // What the operator sets in OTEL_SERVICE_NAME and OTEL_RESOURCE_ATTRIBUTES comes last, so it wins.
            .ConfigureResource(resource => resource.AddDetector(provider => new NodeDetector(provider.GetRequiredService<Node>())).AddEnvironmentVariableDetector())
            .WithMetrics(metrics => metrics
                // Of the web server only the meter with the duration and the number of requests, because each additional one costs time in every request.
                .AddMeter(Own, "Microsoft.AspNetCore.Hosting", "System.Runtime")
                .AddPrometheusExporter(exporter =>
                {
                    // The names are unique without the name of the meter, and Prometheus names the target itself.
                    exporter.ScopeInfoEnabled = false;
                    exporter.TargetInfoEnabled = false;
                    exporter.ScrapeResponseCacheDurationMilliseconds = 0;
                }));
        if (settings.Database.Provider == DatabaseOptions.Postgres)
            telemetry.WithMetrics(metrics => metrics.AddInstrumentation<PoolMeters>());
        if (settings.OtlpEndpoint is null)
            return;
        telemetry.WithMetrics(metrics => metrics.AddOtlpExporter());
        telemetry.WithTracing(traces => traces
            .AddSource(Own, "System.Net.Http", "Npgsql")
            .AddAspNetCoreInstrumentation(requests => requests.Filter = context => !context.Request.IsProbe())
            .AddProcessor(new BackgroundQueries())
            .AddProcessor(new WithoutAddresses())
            .AddOtlpExporter());
    }

    /// <summary>Needs no credentials, like the health checks, because metrics are only numbers without names of approvals or people.</summary>
    public static void MapMetrics(this WebApplication app) =>
        app.MapPrometheusScrapingEndpoint("/metrics").WithMetadata(new HttpMethodMetadata([HttpMethods.Get])).ExcludeFromDescription();

    /// <summary>Lets the port for metrics answer nothing else, and no other port answer <c>/metrics</c>, because different clients reach them.</summary>
    /// <param name="port">Null: every port answers everything.</param>
    public static void UseMetricsPort(this IApplicationBuilder app, int? port)
    {
        if (port is null)
            return;
        app.Use((context, next) =>
        {
            var isForMetrics = context.Request.Path.Value?.TrimEnd('/').EndsWith("/metrics", StringComparison.OrdinalIgnoreCase) == true;
            return isForMetrics == (context.Connection.LocalPort == port) ? next(context) : RefuseAsync(context);
        });
    }

    private static Task RefuseAsync(HttpContext context)
    {
        context.Response.StatusCode = StatusCodes.Status404NotFound;
        return Task.CompletedTask;
    }

    private sealed class NodeDetector(Node node) : IResourceDetector
    {
        public Resource Detect() => new([new("service.name", "approvals"), new("service.version", node.Version), new("service.instance.id", node.Id)]);
    }

    /// <summary>Removes addresses from spans, because the paths of some webhooks and of the links in mails are secrets. Host and route stay.</summary>
    public sealed class WithoutAddresses : BaseProcessor<Activity>
    {
        public override void OnEnd(Activity data) => data.SetTag("url.full", null).SetTag("url.path", null).SetTag("url.query", null);
    }

    /// <summary>Drops queries that belong to no request or command, because the service sends some every second whether there is work or not.</summary>
    private sealed class BackgroundQueries : BaseProcessor<Activity>
    {
        public override void OnEnd(Activity data)
        {
            if (data.Source.Name == "Npgsql" && data.ParentSpanId == default)
                data.ActivityTraceFlags &= ~ActivityTraceFlags.Recorded;
        }
    }
}

/// <summary>
/// Ends the start when the service does not listen on the port for metrics, because then it would answer them nowhere, and every node would seem to be down.
/// </summary>
public sealed class MetricsPortCheck(int port, IServer server) : IHostedLifecycleService
{
    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Called when the server listens.</summary>
    /// <exception cref="ConfigurationException">The service listens on other ports only.</exception>
    public Task StartedAsync(CancellationToken cancellationToken)
    {
        // The server of tests has no addresses.
        var addresses = server.Features.Get<IServerAddressesFeature>()?.Addresses ?? [];
        return addresses.Count == 0 || addresses.Any(address => BindingAddress.Parse(address).Port == port)
            ? Task.CompletedTask
            : throw new ConfigurationException([$"Metrics:Port is {port}, but the server listens only on {string.Join(", ", addresses)}. Add the port to --urls."]);
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}

/// <summary>
/// Metrics of the whole service and of this node's part in the cluster. What has to be counted in the database is counted every 15 s, however often
/// somebody reads the metrics.
/// </summary>
public sealed class ServiceGauges : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan ActiveWithin = TimeSpan.FromDays(1);

    private static readonly double StartedAt = (Process.GetCurrentProcess().StartTime.ToUniversalTime() - DateTime.UnixEpoch).TotalSeconds;

    private readonly Meter meter = new("Approvals.Host");
    private readonly Readiness readiness;
    private readonly IBacklogReader backlogs;
    private readonly IDatabaseUsageReader usageReader;
    private readonly IStartGroups groups;
    private readonly IKnownPeopleStore people;
    private readonly BackgroundLoop loop;
    private readonly TimeProvider time;
    private volatile BacklogCounts? waiting;
    private volatile OpenSnapshot? snapshot;
    private volatile DatabaseUsage? usage;
    private long approvers;
    private volatile int blockingRuns;

    /// <param name="cluster">Null without a cluster.</param>
    /// <param name="moving">Null without a cluster.</param>
    public ServiceGauges(
        Readiness readiness, IBacklogReader backlogs, IKnownPeopleStore people, IShards shards, EventStreamReader events, BackgroundLoop loop, TimeProvider time,
        IDatabaseUsageReader usageReader, IStartGroups groups, Node self, ClusterMembers? cluster = null, HostedShards? moving = null)
    {
        (this.readiness, this.backlogs, this.people, this.loop, this.time) = (readiness, backlogs, people, loop, time);
        this.usageReader = usageReader;
        this.groups = groups;
        Count("approvals.pending", "Number of pending requests in the database. Values above 10,000 are estimates.", counts => counts.Pending);
        Count("approvals.timers.overdue", "Number of deadlines, reminders, and escalations in the database that are due but not yet processed. Capped at 10,000.", counts => counts.Overdue);
        Count(
            "approvals.pending.oldest_age", "Age of the oldest request that still needs votes.",
            counts => counts.OldestPending.TotalSeconds, "s");
        Count("approvals.approvers.active", "Number of users with the approver role who were active in the last 24 hours.", _ => Volatile.Read(ref approvers));
        Count("approvals.runs.blocking", "Number of runs that hold a concurrency group with a newer request.", _ => blockingRuns);
        meter.CreateObservableGauge(
            "approvals.database.snapshot_age", () => snapshot is { } open ? time.GetElapsedTime(open.SeenAt).TotalSeconds : 0, "s",
            "Age of the oldest database snapshot that prevents the cleanup of deleted rows, measured from when this node first saw it.");
        meter.CreateObservableGauge<long>(
            "approvals.database.size", MeasureSize, "By", "Size of the database, without its write-ahead log.");
        meter.CreateObservableGauge<long>(
            "approvals.database.disk_free", MeasureFreeDisk, "By", "Free space on the disk of the SQLite database. Absent on PostgreSQL.");
        var version = new KeyValuePair<string, object?>("version", self.Version);
        meter.CreateObservableGauge(
            "approvals.build.info", () => new Measurement<int>(1, version), description: "Always 1. The label holds the server version.");
        // The name that other programs have for it. It tells two starts apart also when Prometheus sees each process only once.
        meter.CreateObservableGauge("process.start_time", () => StartedAt, "s", "Start time of the process, in seconds since the Unix epoch.");
        meter.CreateObservableGauge("approvals.events.lag", () => events.Lag.TotalSeconds, "s", "Time that this node's event stream has been waiting for a gap in the journal to close.");
        meter.CreateObservableGauge("approvals.cluster.members", () => cluster?.Count.All ?? 1, description: "Number of cluster members, as seen by this node.");
        meter.CreateObservableGauge("approvals.cluster.unreachable", () => cluster?.Count.Unreachable ?? 0, description: "Number of cluster members that this node cannot reach.");
        meter.CreateObservableGauge("approvals.shards.hosted", () => shards.Hosted.Count, description: "Number of shards hosted on this node, out of 30.");
        meter.CreateObservableCounter("approvals.shards.moves", () => moving?.Moves ?? 0, description: "Number of shards moved to or from this node.");
    }

    public override void Dispose()
    {
        meter.Dispose();
        base.Dispose();
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) => loop.RunAsync(nameof(ServiceGauges), CountAsync, stoppingToken);

    private async Task CountAsync(CancellationToken cancellationToken)
    {
        await readiness.WhenSchemaPrepared.WaitAsync(cancellationToken);
        while (true)
        {
            Volatile.Write(ref approvers, await people.CountAsync(Roles.Approver, ActiveWithin, cancellationToken));
            blockingRuns = (await groups.FindBlockingRunsAsync(cancellationToken)).Count;
            waiting = await backlogs.WaitingAsync(cancellationToken);
            var oldest = await backlogs.OldestSnapshotAsync(cancellationToken);
            if (oldest != snapshot?.Id)
                snapshot = oldest is null ? null : new OpenSnapshot(oldest, time.GetTimestamp());
            usage = await usageReader.ReadAsync(cancellationToken);
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    private IEnumerable<Measurement<long>> MeasureSize()
    {
        if (usage is { } latest)
            yield return new Measurement<long>(latest.SizeBytes, new KeyValuePair<string, object?>("provider", latest.Provider));
    }

    private IEnumerable<Measurement<long>> MeasureFreeDisk()
    {
        if (usage?.FreeDiskBytes is { } bytes)
            yield return new Measurement<long>(bytes);
    }

    /// <summary>Creates a gauge that has no value until the database was read for the first time.</summary>
    private void Count(string name, string description, Func<BacklogCounts, double> value, string? unit = null) =>
        meter.CreateObservableGauge<double>(name, () => waiting is { } counts ? [new(value(counts))] : Array.Empty<Measurement<double>>(), unit, description);

    private sealed record OpenSnapshot(string Id, long SeenAt);
}
