using System.Security.Cryptography;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>Replaces three nodes of the previous release with this build, back, and forward again, under the load of the storm.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class RollingUpgradeTests(ITestOutputHelper output) : IDisposable
{
    private const int WritesPerStep = 1000;
    private const string Inbox = "/api/approvals/pending";

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly Person Operator = Person.Of("olga@example.com", "operator");

    private readonly string keyFile = Path.GetTempFileName();

    public void Dispose() => File.Delete(keyFile);

    [Fact]
    public async Task Upgrade_rollback_and_second_upgrade_under_load_lose_nothing_and_revocations_cross_versions()
    {
        string[] assemblies = [TestedPrograms.Server, ReleasedServer.Previous, TestedPrograms.Server];
        await File.WriteAllTextAsync(keyFile, RandomNumberGenerator.GetHexString(64));
        // Nodes issue tokens only with these two settings.
        await using var cluster = await TestCluster.StartReleasedAsync(
            3, ReleasedServer.Previous, ("PublicUrl", "https://approvals.example.com"), ("DataProtection__KeyFile", keyFile));
        using var recorder = new Recorder(cluster.HistoryFile);
        var clients = new LoadClients(
            recorder, cluster.ChooseEndpoint, clients: 8, Rounds.Seed(), deadlineClients: 1, policyClients: 2, hasEnvironment: true);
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
        var run = new CheckedRun(history, content, DeadlineBounds.Generous);
        output.WriteLine(string.Join('\n', new OperationReport(run).Lines()));
        var log = cluster.Nodes.SelectMany(node => node.Host.Output.Split('\n'));
        output.WriteLine(string.Join('\n', log.Where(line => line.Contains("The database is unavailable", StringComparison.Ordinal))));
        Checker.Check(run).ShouldBeEmpty();
        cluster.Nodes.ShouldAllBe(node => node.Host.Starts == assemblies.Length + 1, "nodes restart only when they are replaced");

        await Eventually.Async(async () => await RunAsync(cluster, "db", "migrate", "--dry-run") == "Nothing to do.\n", Patience);
        var check = await RunAsync(cluster, "rebuild", "--check");
        output.WriteLine(check);
        check.ShouldStartWith($"{content.Approvals.Count} approvals, 0 different");
        cluster.Nodes.ShouldAllBe(node => !node.Host.Output.Contains("audit log does not verify", StringComparison.Ordinal));
    }

    private static Task<string> RunAsync(TestCluster cluster, params string[] command) => Tool.RunAsync(
        "env",
        [
            "Database__Provider=postgres", $"Database__ConnectionString={cluster.Database}",
            "dotnet", TestedPrograms.Server, .. command,
        ]);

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
