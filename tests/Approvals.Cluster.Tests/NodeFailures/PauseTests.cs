using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>A node that was paused or killed while the other node continued.</summary>
[Collection("Two nodes")]
public sealed class PauseTests(TwoNodes shared) : IAsyncLifetime
{
    private static readonly Person Ci = Person.Of("ci@example.com", "requester");
    private static readonly Person Ann = Person.Of("ann@example.com", "approver");
    private static readonly Person Bob = Person.Of("bob@example.com", "approver");

    private readonly TestCluster cluster = shared.Cluster;

    public Task InitializeAsync() => cluster.MendAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Vote_on_a_resumed_node_after_a_decision_on_another_node_returns_already_decided()
    {
        var (paused, other) = (cluster.Nodes[0].Host, cluster.Nodes[1].Host.Client);
        var path = await CreateAsync(paused.Client, timeoutMs: 3_600_000);
        (await Ann.PostAsync(paused.Client, path + "/comments", new { text = "the actor on the first node is active" })).Status.ShouldBe(201);
        paused.Pause();
        // This request is sent during the pause. It waits in the socket until the node resumes.
        var late = Bob.PostAsync(paused.Client, path + "/approve");
        var rejected = await Ann.PostAsync(other, path + "/reject", new { reason = "no" });
        paused.Resume();
        rejected.Status.ShouldBe(200);
        var answer = await late;
        answer.Status.ShouldBe(409);
        answer.Text("code").ShouldBe("already-decided");
        var after = await Bob.PostAsync(paused.Client, path + "/approve");
        after.Body!.Value.GetProperty("approval").GetProperty("status").GetString().ShouldBe("rejected");
        (await Ci.GetAsync(paused.Client, path)).Number("version").ShouldBe(rejected.Number("version"));
    }

    [Fact]
    public async Task Timeout_during_a_pause_of_its_node_fires_only_once()
    {
        var owner = await OwnerAsync();
        var (paused, other) = (owner.Host, cluster.Nodes.Single(node => node != owner).Host.Client);
        var created = await Deployments.CreateAsync(paused.Client, timeoutMs: 1000);
        var path = Deployments.PathOf(created);
        paused.Pause();
        try
        {
            await StoredDeadlines.LatenessAsync(cluster.Database, [created]);
        }
        finally
        {
            paused.Resume();
        }

        (await Ci.GetAsync(other, path)).Text("status").ShouldBe("rejected");
        // The other node has removed this node from the cluster, so it may end before it can answer.
        if (await AnsweredAsync(Ann.PostAsync(paused.Client, path + "/approve")) is { Status: not 503 } answer)
            answer.Text("code").ShouldBe("already-decided");
        (await Ann.PostAsync(other, path + "/approve")).Text("code").ShouldBe("already-decided");
        (await Ci.GetAsync(other, path)).Number("version").ShouldBe(2);
    }

    [Fact]
    public async Task Timeouts_of_a_killed_node_fire_on_another_node_without_any_request()
    {
        var owner = await OwnerAsync();
        var created = await Deployments.CreateManyAsync(owner.Host.Client, 40, timeoutMs: 3000);
        await owner.Host.KillAsync();
        await StoredDeadlines.LatenessAsync(cluster.Database, created);
    }

    /// <summary>A node that hosts shards, and therefore hosts the approvals that are created at it.</summary>
    private async Task<TestNode> OwnerAsync()
    {
        var watch = new ClusterWatch(cluster);
        var oldest = await watch.CoordinatorAsync();
        await watch.HostsShardsAsync(oldest);
        return oldest;
    }

    /// <summary>The response, or null if the node ended first.</summary>
    private static async Task<Reply?> AnsweredAsync(Task<Reply> request)
    {
        try
        {
            return await request;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }

    private static async Task<string> CreateAsync(HttpClient node, long timeoutMs)
    {
        var created = await Ci.PostAsync(node, "/api/approvals", new { title = "Deploy", approvers = new[] { "user:ann@example.com", "user:bob@example.com" }, timeoutMs });
        created.Status.ShouldBe(201);
        return "/api/approvals/" + created.Text("id");
    }
}
