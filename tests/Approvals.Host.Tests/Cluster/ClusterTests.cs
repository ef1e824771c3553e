using System.Text.Json;
using Approvals.Actors;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Options;

namespace Approvals.Host.Tests.Cluster;

/// <summary>Two nodes in this process, on one PostgreSQL database. A test that drains or stops a node starts a third one.</summary>
[Trait("Tier", "CI")]
public sealed class ClusterTests(PostgresServices services) : IClassFixture<PostgresServices>, IAsyncLifetime
{
    private static readonly User Operator = User.Of("root", ["operator"]);
    private static readonly User Auditor = User.Of("audrey", ["auditor"]);
    private static readonly User Ci = User.Of("ci", ["requester"]);
    private static readonly User Ann = User.Approver("ann");

    private readonly Service one = services.One;
    private readonly Service two = services.Two;

    /// <summary>Waits until the two nodes host all shards, because the test before may have stopped a third one.</summary>
    public Task InitializeAsync() => UntilAsync(nodes => Up(nodes).Count == 2 && Up(nodes).Sum(node => node.Shards.Count) == 30);

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Health_liveness_comes_from_the_actor_system()
    {
        one.Services.GetRequiredService<IOptions<HealthCheckServiceOptions>>().Value.Registrations
            .Count(check => check.Tags.Contains(ApprovalsServiceCollectionExtensions.LivenessTag)).ShouldBe(1);
        (await one.GetAsync(Ann, "/health/live")).Text.ShouldBe("""{"status":"live","parts":{"actors":"up"}}""");
    }

    [Fact]
    public async Task Cluster_of_two_nodes_shares_30_shards_and_both_nodes_report_the_same_members()
    {
        // While shards move, the data that each node reports about itself is up to one second old.
        await UntilAsync(nodes => Up(nodes).All(node => node.Shards.Count > 5) && Up(nodes).SelectMany(node => node.Shards).Order().SequenceEqual(Enumerable.Range(0, 30)));
        (await NodesAsync(one)).Select(node => node.Id).ShouldBe((await NodesAsync(two)).Select(node => node.Id));
    }

    [Fact]
    public async Task Status_page_marks_one_leader_and_one_shard_coordinator()
    {
        var page = (await two.GetAsync(Auditor, "/cluster")).Expect(200).Text;

        page.Split(">leader<").Length.ShouldBe(2);
        page.Split(">shard coordinator<").Length.ShouldBe(2);
    }

    [Fact]
    public async Task Cluster_response_has_all_documented_fields()
    {
        await one.CreateAsync(Ci, new { title = "Waits", approvers = new[] { "user:ann" }, timeoutMs = 3_600_000 });
        var answer = (await one.GetAsync(Auditor, "/api/cluster")).Expect(200).Json;
        answer.GetProperty("pending").GetInt64().ShouldBe(1);
        answer.GetProperty("overdue").GetInt64().ShouldBe(0);
        answer.GetProperty("backlog").GetInt64().ShouldBeGreaterThanOrEqualTo(0);
        answer.GetProperty("journalLagMs").GetInt64().ShouldBe(0);
        var running = answer.GetProperty("nodes").EnumerateArray().Where(node => node.GetProperty("state").GetString() == "up").ToList();
        running.Count.ShouldBe(2);
        foreach (var node in running)
        {
            node.GetProperty("version").GetString().ShouldNotBeNullOrEmpty();
            node.GetProperty("heartbeatAgeMs").GetInt64().ShouldBeGreaterThanOrEqualTo(0);
            node.GetProperty("startedAt").GetDateTimeOffset().ShouldBeGreaterThan(DateTimeOffset.UnixEpoch);
            node.GetProperty("armed").GetInt32().ShouldBeGreaterThanOrEqualTo(0);
            node.TryGetProperty("address", out _).ShouldBeTrue();
            node.TryGetProperty("clockOffsetMs", out _).ShouldBeTrue();
        }
    }

    [Fact]
    public async Task Cluster_is_visible_to_auditors_and_operators_and_only_operators_drain()
    {
        (await one.GetAsync(Ann, "/api/cluster")).ExpectProblem(403, "forbidden");
        (await one.GetAsync(Operator, "/api/cluster")).Expect(200);
        (await one.PostAsync(Auditor, "/api/cluster/drain")).ExpectProblem(403, "forbidden");
        (await one.PostAsync(Operator, "/api/cluster/drain", new { node = "nobody" })).ExpectProblem(404, "not-found");
        (await one.PostAsync(Operator, "/api/cluster/drain", new { nodes = 1 })).ExpectProblem(400, "invalid-request");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Node_drained_through_another_node_is_not_ready_and_still_serves_requests()
    {
        await using var third = new Service("postgres", services.Database);
        var id = (await third.GetAsync(Operator, "/api/cluster")).String("self");
        await UntilAsync(nodes => nodes.Single(node => node.Id == id) is { State: "up", Shards.Count: > 0 });
        (await one.PostAsync(Operator, "/api/cluster/drain", new { node = id })).Expect(202).String("node").ShouldBe(id);
        await UntilAsync(nodes => nodes.Single(node => node.Id == id) is { State: "leaving", Shards.Count: 0 } && Up(nodes).Sum(node => node.Shards.Count) == 30);
        (await third.GetAsync(Ann, "/health/ready")).Expect(503);
        var asked = await third.CreateAsync(Ci, new { title = "Still served", approvers = new[] { "user:ann" } });
        (await asked.Get(Ann, "/decision?wait=60")).Expect(204);
        (await asked.Approve(Ann)).Expect(200);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Drain_that_is_repeated_with_its_key_on_another_node_is_about_the_first_node()
    {
        await using var third = new Service("postgres", services.Database);
        var id = (await third.GetAsync(Operator, "/api/cluster")).String("self");
        await UntilAsync(nodes => nodes.Single(node => node.Id == id).State == "up");
        foreach (var node in new[] { third, one })
            (await node.SendAsync(Operator, HttpMethod.Post, "/api/cluster/drain", null, ("Idempotency-Key", "drain"))).Expect(202).String("node").ShouldBe(id);
        var other = await one.SendAsync(Operator, HttpMethod.Post, "/api/cluster/drain", new { node = id }, ("Idempotency-Key", "drain"));
        other.ExpectProblem(422, "idempotency-key-reused");
    }

    [Fact]
    public async Task Key_of_a_drain_that_found_no_node_may_come_with_another_node()
    {
        foreach (var node in new[] { "mistyped", "corrected" })
            (await one.SendAsync(Operator, HttpMethod.Post, "/api/cluster/drain", new { node }, ("Idempotency-Key", "no-node"))).ExpectProblem(404, "not-found");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Node_that_stopped_is_reported_as_gone()
    {
        string id;
        await using (var third = new Service("postgres", services.Database))
        {
            id = (await third.GetAsync(Operator, "/api/cluster")).String("self");
            await UntilAsync(nodes => Up(nodes).Count == 3);
        }

        await UntilAsync(nodes => nodes.Single(node => node.Id == id).State == "gone" && Up(nodes).Sum(node => node.Shards.Count) == 30);
        (await one.PostAsync(Operator, "/api/cluster/drain", new { node = id })).ExpectProblem(404, "not-found");
    }

    [Fact]
    public async Task Wait_on_one_node_ends_with_the_vote_on_another()
    {
        var asked = await one.CreateAsync(Ci, new { title = "Deploy", approvers = new[] { "user:ann" } });
        var waiting = two.GetAsync(Ci, $"/api/approvals/{asked.Id}/decision?wait=60");
        (await asked.Approve(Ann)).Expect(200);
        (await waiting).Expect(200).Decision.GetProperty("outcome").GetString().ShouldBe("approved");
    }

    private Task UntilAsync(Func<IReadOnlyList<Row>, bool> condition) =>
        Eventually.Async(async () => condition(await NodesAsync(one)), TimeSpan.FromSeconds(60), "the nodes never came to that");

    private static IReadOnlyList<Row> Up(IReadOnlyList<Row> nodes) => [.. nodes.Where(node => node.State == "up")];

    private static async Task<IReadOnlyList<Row>> NodesAsync(Service service) =>
        [.. (await service.GetAsync(Operator, "/api/cluster")).Expect(200).Json.GetProperty("nodes").EnumerateArray().Select(Row.Of)];

    private sealed record Row(string Id, string State, IReadOnlyList<int> Shards)
    {
        public static Row Of(JsonElement node) => new(
            node.GetProperty("id").GetString()!,
            node.GetProperty("state").GetString()!,
            [.. node.GetProperty("shards").EnumerateArray().Select(shard => shard.GetInt32())]);
    }
}
