using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests;

/// <summary>Replaces three nodes of an earlier release with this build, one at a time, while clients create, vote and wait.</summary>
[Collection("Under load")]
[Trait("Tier", "Soak")]
public sealed class RollingUpgradeTests(ITestOutputHelper output)
{
    private const int WritesPerStep = 1000;
    private const string Inbox = "/api/approvals/pending";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly Person Operator = Person.Of("olga@example.com", "operator");

    [Theory]
    [InlineData("0.1.0")]
    [InlineData("0.2.0")]
    [InlineData("0.3.0")]
    [InlineData("0.4.0")]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public Task Upgrade_under_load_loses_nothing_and_revocations_cross_versions(string version) =>
        ReplaceNodesAsync(version, HostProcess.CurrentAssembly);

    [Theory]
    [InlineData("0.5.0")]
    [InlineData("0.6.0")]
    public Task Upgrade_and_rollback_under_load_lose_nothing(string version) =>
        ReplaceNodesAsync(version, HostProcess.CurrentAssembly, ReleasedServer.Of(version));

    /// <summary>Starts a release, and then moves all nodes to each of the assemblies in turn.</summary>
    private async Task ReplaceNodesAsync(string version, params string[] assemblies)
    {
        await using var cluster = await TestCluster.StartReleasedAsync(3, ReleasedServer.Of(version));
        using var recorder = new Recorder(cluster.HistoryFile);
        var clients = new LoadClients(recorder, cluster.ChooseEndpoint, clients: 8, Rounds.Seed(), deadlineClients: 1, hasOlderNodes: true);
        await WorkAsync(cluster, recorder);
        foreach (var (assembly, node) in assemblies.SelectMany(next => cluster.Nodes.Select(member => (next, member))))
        {
            (await node.Host.StopAsync()).ShouldBe(0, node.Host.Output);
            node.Host.Assembly = assembly;
            await node.Host.StartAsync();
            await WorkAsync(cluster, recorder);
            await RevokeAsync(cluster, at: cluster.Nodes[0], $"first-{node.Number}-{node.Host.Starts}");
            await RevokeAsync(cluster, at: cluster.Nodes[^1], $"last-{node.Number}-{node.Host.Starts}");
        }

        await clients.StopAsync();
        recorder.Dispose();
        var (history, content) = (RecordedHistory.Read(cluster.HistoryFile), await cluster.ReadContentAsync());
        output.WriteLine($"{history.Operations.Count} operations ({recorder.Count(End.Ok)} acknowledged, {recorder.Count(End.Fail)} refused, {recorder.Count(End.Unknown)} without "
            + $"an answer), {content.Approvals.Count} approvals, {clients.Waiters.NotifiedCount} waiters notified");
        Checker.Check(new CheckedRun(history, content, DeadlineBounds.Generous) { HasOlderNodes = true }).ShouldBeEmpty();
        cluster.Nodes.ShouldAllBe(node => node.Host.Starts == assemblies.Length + 1, "nodes restart only when they are replaced");
    }

    /// <summary>Waits until the nodes form one cluster, and then for more acknowledged writes.</summary>
    private static async Task WorkAsync(TestCluster cluster, Recorder recorder)
    {
        await cluster.MendAsync();
        var goal = recorder.Written + WritesPerStep;
        await Eventually.Async(() => recorder.Written >= goal, Patience, "too few writes succeed");
    }

    /// <summary>Revokes a key that every node has cached, and waits until every node refuses it.</summary>
    private static async Task RevokeAsync(TestCluster cluster, TestNode at, string name)
    {
        var created = await Operator.PostAsync(at.Host.Client, "/api/keys", new { name, roles = new[] { "approver" } });
        created.Status.ShouldBe(201);
        var key = new Person(name, created.Text("key"));
        await EveryNodeAnswersAsync(200);
        (await Operator.SendAsync(at.Host.Client, HttpMethod.Delete, "/api/keys/" + created.Text("id"), null)).Status.ShouldBe(204);
        await EveryNodeAnswersAsync(401);

        Task EveryNodeAnswersAsync(int status) =>
            Task.WhenAll(cluster.Nodes.Select(node => Eventually.Async(async () => (await key.GetAsync(node.Host.Client, Inbox)).Status == status)));
    }
}
