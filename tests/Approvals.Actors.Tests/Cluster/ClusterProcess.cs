using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Cluster;
using Akka.Hosting;
using Approvals.Actors.Cluster;
using Approvals.Actors.Gateway;
using Approvals.Actors.Tests.Support;
using Approvals.Application.Changes;
using Approvals.Application.Journal;
using Approvals.Storage;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using AkkaCluster = Akka.Cluster.Cluster;
using Member = Akka.Cluster.Member;
using Node = Approvals.Actors.Cluster.Node;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>
/// A node that would be a process of its own in production: a host with its own actor system, on the same machine and database as the other nodes.
/// </summary>
internal sealed class ClusterProcess : IAsyncDisposable
{
    private readonly IHost host;
    private readonly TcpLink? link;

    private ClusterProcess(IHost host, TcpLink? link, string id)
    {
        (this.host, this.link, Id) = (host, link, id);
        System = host.Services.GetRequiredService<ActorSystem>();
        Cluster = AkkaCluster.Get(System);
    }

    public string Id { get; }

    public ActorSystem System { get; }

    public AkkaCluster Cluster { get; }

    public IActorRef Region => host.Services.GetRequiredService<IReadOnlyActorRegistry>().Get<ApprovalShards>();

    public ApprovalGateway Gateway => host.Services.GetRequiredService<ApprovalGateway>();

    public ClusterMembers ClusterMembers => host.Services.GetRequiredService<ClusterMembers>();

    public HostedShards Shards => host.Services.GetRequiredService<HostedShards>();

    public INodeStop Stop => host.Services.GetRequiredService<INodeStop>();

    public IJournal Journal => host.Services.GetRequiredService<IJournal>();

    public IChangeFeed Feed => host.Services.GetRequiredService<IChangeFeed>();

    public NodeLifecycle Lifecycle => host.Services.GetRequiredService<NodeLifecycle>();

    public RecordingExit Exit => (RecordingExit)host.Services.GetRequiredService<INodeExit>();

    public IReadOnlyCollection<string> Log => host.Services.GetRequiredService<LineLog>().Lines;

    /// <summary>The members that this node considers up and reachable.</summary>
    public IReadOnlyList<Address> Up =>
        [.. Cluster.State.Members.Where(member => member.Status == MemberStatus.Up && !Cluster.State.Unreachable.Contains(member)).Select(member => member.Address)];

    public IReadOnlyCollection<Member> Members => Cluster.State.Members;

    /// <param name="database">The connection string.</param>
    /// <param name="linked">Whether the other nodes reach this one over a <see cref="TcpLink"/>, which a test can stop.</param>
    /// <param name="upLimit">Within this time the node must be a full member; null for the time that the service has.</param>
    public static async Task<ClusterProcess> StartAsync(
        string database, string id, bool linked = false, Func<ApprovalsClusterSettings, ApprovalsClusterSettings>? configure = null, INodeShutdown? shutdown = null, TimeSpan? upLimit = null)
    {
        var port = linked ? Ports.Free() : 0;
        var newLink = linked ? new TcpLink(port) : null;
        // The end of the actor system has to be like a kill, so it must not run the coordinated shutdown, which informs the other nodes.
        var settings = new ApprovalsClusterSettings
        {
            Remoting = new RemotingSettings { Port = port, PublicPort = newLink?.Port },
            Hocon = "akka.coordinated-shutdown.run-by-actor-system-terminate = off",
        };
        settings = configure?.Invoke(settings) ?? settings;

        var builder = Host.CreateApplicationBuilder();
        var log = new LineLog(id);
        builder.Logging.ClearProviders().AddProvider(log);
        builder.Services.AddSingleton(log);
        builder.Services.AddStorage(ClusterDatabase.Options(database));
        builder.Services.AddSingleton<INodeExit, RecordingExit>();
        if (shutdown is not null)
            builder.Services.AddSingleton(shutdown);
        builder.Services.AddApprovals(Patience.Apply(), new Node { Id = id, Version = "1.0", UpLimit = upLimit ?? ClusterDiscovery.UpLimit }, settings);
        var process = builder.Build();
        await process.StartAsync();
        return new ClusterProcess(process, newLink, id);
    }

    /// <summary>Ends the node like a kill: it does not leave the cluster, and its row in the database still says that it is up.</summary>
    public Task KillAsync() => System.Terminate();

    /// <summary>Stops the host in order: the node hands its shards over and leaves the cluster.</summary>
    public Task StopAsync() => host.StopAsync();

    /// <summary>Stops the traffic on the link over which the other nodes reach this one, in both directions.</summary>
    public void Disconnect()
    {
        link!.Stop(LinkDirection.ToServer);
        link.Stop(LinkDirection.ToClient);
    }

    public void Reconnect()
    {
        link!.Resume(LinkDirection.ToServer);
        link.Resume(LinkDirection.ToClient);
    }

    public async ValueTask DisposeAsync()
    {
        await System.Terminate().WaitAsync(Patience.Deadline);
        if (link is not null)
            await link.DisposeAsync();
        host.Dispose();
    }
}

/// <summary>Records the reason for which the node would have ended its process.</summary>
internal sealed class RecordingExit(ILogger<RecordingExit> log) : INodeExit
{
    private readonly TaskCompletionSource<string> ended = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public Task<string> Ended => ended.Task;

    public bool IsEnded => ended.Task.IsCompleted;

    public void End(string reason)
    {
        log.LogInformation("The process ends: {Reason}", reason);
        ended.TrySetResult(reason);
    }
}

/// <summary>Keeps the log lines of a node, for the message of a test that failed.</summary>
internal sealed class LineLog(string node) : ILoggerProvider
{
    private readonly ConcurrentQueue<string> lines = new();

    public IReadOnlyCollection<string> Lines => lines;

    public ILogger CreateLogger(string categoryName) => new Logger(this, categoryName);

    public void Dispose()
    {
    }

    private sealed class Logger(LineLog log, string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => logLevel >= LogLevel.Information;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (IsEnabled(logLevel))
                log.lines.Enqueue($"{DateTime.MinValue + TimeProvider.System.GetUtcNow().TimeOfDay:HH:mm:ss.fff} {log.Name} {logLevel} {category[(category.LastIndexOf('.') + 1)..]}: {formatter(state, exception)} {exception}");
        }
    }

    private string Name => node;
}
