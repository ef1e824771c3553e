using Approvals.Actors.Cluster;
using Approvals.Actors.Tests.Support;
using Approvals.Testing;

namespace Approvals.Actors.Tests.Cluster;

/// <summary>Base of tests with several real actor systems in this process, which are the members of one cluster over one real database.</summary>
[Trait("Tier", "CI")]
[Trait("Needs", "PostgreSQL")]
public abstract class ClusterTest : IAsyncLifetime
{
    private readonly List<ClusterProcess> started = [];

    /// <summary>It is created with the first node.</summary>
    private readonly Lazy<Task<ClusterDatabase>> newDatabase = new(ClusterDatabase.NewAsync);

    internal ClusterDatabase Database { get; private set; } = null!;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var node in started)
            await node.DisposeAsync();
    }

    internal async Task<ClusterProcess> StartAsync(
        string id, bool linked = false, Func<ApprovalsClusterSettings, ApprovalsClusterSettings>? configure = null, INodeShutdown? shutdown = null, TimeSpan? upLimit = null)
    {
        Database = await newDatabase.Value;
        var node = await ClusterProcess.StartAsync(Database.ConnectionString, id, linked, configure, shutdown, upLimit);
        lock (started)
            started.Add(node);
        return node;
    }

    internal async Task<ClusterProcess[]> StartAtOnceAsync(params string[] ids) => await Task.WhenAll(ids.Select(id => StartAsync(id)));

    /// <summary>Waits until every one of these nodes sees all of them, and no other node, as members that are up.</summary>
    internal static Task WaitForOneClusterAsync(params ClusterProcess[] nodes) => Until(
        () => nodes.All(node => node.Members.Count == nodes.Length && node.Up.Order().SequenceEqual(nodes.Select(other => other.Cluster.SelfAddress).Order())),
        nodes);

    internal static async Task Until(Func<bool> condition, params ClusterProcess[] nodes)
    {
        try
        {
            await Eventually.Async(condition, Patience.Deadline);
        }
        catch (TimeoutException timeout)
        {
            throw new TimeoutException(
                timeout.Message + Environment.NewLine + string.Join(Environment.NewLine, nodes.SelectMany(node => node.Log).Order(StringComparer.Ordinal)), timeout);
        }
    }
}
