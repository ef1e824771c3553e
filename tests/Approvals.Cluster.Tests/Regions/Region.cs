using Approvals.Actors.Cluster;
using Approvals.Application.Cluster;
using Approvals.Host.Tests.Support;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace Approvals.Cluster.Tests.Regions;

/// <summary>
/// Runs the whole service in this process, on a database that it shares with other regions without any connection to them. A region has its own table
/// of nodes, in which it finds only itself. So it forms a cluster alone and hosts every shard.
/// </summary>
internal sealed class Region : IAsyncDisposable
{
    /// <summary>The default timeout is short, so that approvals time out while clients still work on them.</summary>
    private const string DefaultTimeout = "8s";

    private readonly InProcessServer factory;
    private readonly RecordedExit exit = new();

    private Region(string database, string? clockFile, Action<IServiceCollection>? configure)
    {
        List<(string, string)> settings =
            [("Database:Provider", "postgres"), ("Database:ConnectionString", database), ("Approvals:DefaultTimeout", DefaultTimeout)];
        if (clockFile is not null)
            settings.Add(("Testing:ClockOffsetFile", clockFile));
        factory = new InProcessServer("Production", settings, services =>
        {
            services.Replace(ServiceDescriptor.Singleton<INodeExit>(exit));
            configure?.Invoke(services);
        });
    }

    public HttpClient Client { get; private set; } = null!;

    /// <summary>The reason for which the service wanted to end its process; null if it did not.</summary>
    public string? Ended => exit.Reason;

    /// <param name="number">The number of the region. Region 0 must start first, because it prepares the schema for all.</param>
    /// <param name="clockFile">A file with the number of seconds by which the clock of the region is wrong; null for a right clock.</param>
    /// <param name="configure">Replaces parts of the service; null to change nothing.</param>
    public static async Task<Region> StartAsync(string database, int number = 0, string? clockFile = null, Action<IServiceCollection>? configure = null)
    {
        if (number > 0)
        {
            // PostgreSQL looks for a table in the schema of this region first, so the region finds no other node.
            await PostgresServer.ExecuteAsync(
                database,
                $"""
                CREATE SCHEMA region_{number};
                CREATE TABLE region_{number}.cluster_nodes (LIKE public.cluster_nodes INCLUDING ALL);
                CREATE TABLE region_{number}.schema_migrations AS TABLE public.schema_migrations;
                """);
            database += $";Search Path=region_{number},public";
        }

        var region = new Region(database, clockFile, configure);
        region.Client = region.factory.CreateClient();
        var shards = region.factory.Services.GetRequiredService<IShards>();
        await Eventually.Async(() => shards.Hosted.Count == Shard.Count, TimeSpan.FromSeconds(60), "a region does not come to host every shard");
        return region;
    }

    public ValueTask DisposeAsync() => factory.DisposeAsync();

    private sealed class RecordedExit : INodeExit
    {
        private volatile string? reason;

        public string? Reason => reason;

        public void End(string reason) => this.reason ??= reason;
    }
}
