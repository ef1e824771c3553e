using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Testing;
using Npgsql;

namespace Approvals.Cluster.Tests.Support;

/// <summary>
/// A PostgreSQL server and several nodes on it, which form one cluster. On request, each node has its own network namespace. Nodes that end
/// themselves are started again.
/// </summary>
internal sealed class TestCluster : IAsyncDisposable
{
    private readonly string directory = Directory.CreateTempSubdirectory("approvals-fleet-").FullName;
    private readonly Network? network;
    private readonly string assembly;
    private readonly List<TestNode> nodes = [];
    private volatile IReadOnlyList<TestNode> atRisk = [];

    private TestCluster(bool namespaces, string assembly) => (network, this.assembly) = (namespaces ? new Network() : null, assembly);

    public PostgresServer Server { get; private set; } = null!;

    /// <summary>The connection string of the tests. The network faults of the nodes do not affect it.</summary>
    public string Database { get; private set; } = null!;

    public IReadOnlyList<TestNode> Nodes => nodes;

    public string HistoryFile => Path.Combine(directory, "history.jsonl");

    /// <param name="settings">Settings of the nodes, such as <c>Cluster__DrainDelay</c>.</param>
    public static Task<TestCluster> StartAsync(int count, bool namespaces, params (string Key, string Value)[] settings) =>
        StartAsync(count, namespaces, null, settings);

    /// <param name="server">The server, which the cluster stops at the end; null for a new one.</param>
    public static Task<TestCluster> StartAsync(int count, bool namespaces, PostgresServer? server, params (string Key, string Value)[] settings) =>
        StartAsync(new TestCluster(namespaces, TestedPrograms.Server), count, server, settings);

    /// <param name="assembly">The server assembly of an earlier release.</param>
    public static Task<TestCluster> StartReleasedAsync(int count, string assembly, params (string Key, string Value)[] settings) =>
        StartAsync(new TestCluster(namespaces: false, assembly), count, null, settings);

    private static async Task<TestCluster> StartAsync(TestCluster cluster, int count, PostgresServer? server, (string Key, string Value)[] settings)
    {
        try
        {
            await cluster.OpenAsync(count, server, settings);
            return cluster;
        }
        catch (Exception)
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Chooses the nodes that may be broken from now on, in random order. These are all nodes except one, so that the promises for a cluster with at
    /// least one working node can always be checked.
    /// </summary>
    public IReadOnlyList<TestNode> ChooseAtRisk(Random random)
    {
        var shuffled = nodes.ToArray();
        random.Shuffle(shuffled);
        return atRisk = shuffled[1..];
    }

    /// <summary>
    /// Chooses the node for the next request: in half of the cases a node that is not broken, as a load balancer does, and otherwise any node.
    /// </summary>
    private TestNode Choose()
    {
        var broken = atRisk;
        var choice = Random.Shared.Next(2) == 0 ? nodes : [.. nodes.Where(node => !broken.Contains(node))];
        return choice[Random.Shared.Next(choice.Count)];
    }

    public Endpoint ChooseEndpoint()
    {
        var node = Choose();
        return new Endpoint(node.Host.Client, node.Number + 1);
    }

    /// <summary>Starts the nodes that a test has ended, and waits until all nodes are one cluster.</summary>
    public async Task MendAsync()
    {
        foreach (var node in nodes)
            await node.Host.EnsureStartedAsync();
        await new ClusterWatch(this).WholeAsync();
    }

    /// <summary>The node that reports this URL as its address.</summary>
    public TestNode NodeAt(string address) => nodes.Single(node => node.Host.Port == new Uri(address).Port);

    public Task<Content> ReadContentAsync() => DatabaseContent.ReadPostgresAsync(Database);

    public async ValueTask DisposeAsync()
    {
        foreach (var node in nodes)
            await node.Host.DisposeAsync();
        if (Server is not null)
            await Server.DisposeAsync();
        network?.Dispose();
        Directory.Delete(directory, recursive: true);
    }

    private async Task OpenAsync(int count, PostgresServer? server, (string Key, string Value)[] settings)
    {
        var places = Enumerable.Range(0, count).Select(_ => network?.Add()).ToList();
        Server = server ?? await (network is null ? PostgresServer.StartNewAsync() : PostgresServer.StartNewAsync($"listen_addresses = '127.0.0.1,{network.DatabaseAddress}'"));
        Database = await Server.CreateDatabaseAsync();
        var seenByNodes = new NpgsqlConnectionStringBuilder(Database);
        if (network is not null)
        {
            await Server.AllowAsync(network.Range);
            seenByNodes.Host = network.DatabaseAddress;
        }

        for (var i = 0; i < count; i++)
            nodes.Add(Make(i, places[i], seenByNodes.ConnectionString, settings));
        // The first one starts alone, because it prepares the schema.
        await nodes[0].Host.StartAsync();
        await Task.WhenAll(nodes.Skip(1).Select(node => node.Host.StartAsync()));
    }

    private TestNode Make(int number, NetworkNode? place, string database, (string Key, string Value)[] settings)
    {
        var clock = Path.Combine(directory, $"clock-{number}");
        File.WriteAllText(clock, "0");
        var all = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["Database__Provider"] = "postgres",
            ["Database__ConnectionString"] = database,
            ["Auth__Jwt__SigningKey"] = Tokens.SigningKey,
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["Cluster__DrainDelay"] = "0",
            ["Testing__ClockOffsetFile"] = clock,
            ["Testing__SkipPageWarmUp"] = "true",
        };
        if (place is not null)
        {
            all["Cluster__Remoting__Host"] = place.Address;
            // Plaintext is safe here, because only the nodes and the database share this network.
            all["Cluster__Remoting__AllowPlaintext"] = "true";
        }

        foreach (var (key, value) in settings)
            all[key] = value;
        return new TestNode(number, new HostProcess(directory, all, place, isRestarted: true) { Assembly = assembly }, place, clock);
    }
}
