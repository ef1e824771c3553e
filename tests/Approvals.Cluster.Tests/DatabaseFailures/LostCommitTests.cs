using System.Diagnostics;
using Approvals.Cluster.Tests.NodeFailures;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.DatabaseFailures;

/// <summary>Permissions after a failover that lost commits which both nodes had already cached. No node restarts.</summary>
[Trait("Tier", "Release")]
public sealed class LostCommitTests(FailoverTests.Pair pair, ITestOutputHelper output) : IClassFixture<FailoverTests.Pair>, IAsyncLifetime
{
    private const string Inbox = "/api/approvals/pending";

    private static readonly Person Operator = Person.Of("olga@example.com", "operator");
    private static readonly Person Requester = Person.Of("ci@example.com", "requester");

    public Task InitializeAsync() => pair.MendAsync();

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task Lost_grants_end_and_new_revocations_hold_on_every_node() => (await FailOverAsync("outcome")).Count.ShouldBe(8);

    [Fact]
    public async Task Revocations_hold_on_every_node_after_repeated_failovers_with_measured_latency()
    {
        var took = new List<TimeSpan>();
        for (var round = 0; round < 3; round++)
        {
            await pair.MendAsync();
            took.AddRange(await FailOverAsync($"round-{round}"));
        }

        new Latencies(took).Print("revocation after a failover that lost commits", output.WriteLine);
    }

    /// <returns>For each node and each revocation, the time from its commit until the node applied it.</returns>
    private async Task<List<TimeSpan>> FailOverAsync(string name)
    {
        var (nodes, ann) = (pair.Clients, Person.Of(name + "@example.com", "approver"));
        var kept = await CreateKeyAsync(nodes[0], "kept-" + name);
        await ShouldWorkAsync(nodes, ann, kept);
        Person lost = null!;
        await pair.LoseCommitsAsync(async () =>
        {
            lost = await CreateKeyAsync(nodes[0], "lost-" + name);
            await PutPolicyAsync(nodes[0], name, "user:mallory");
            await ShouldWorkAsync(nodes, ann, kept, lost);
            foreach (var node in nodes)
                (await Operator.GetAsync(node, "/api/policies/" + name)).Status.ShouldBe(200);
        });
        await pair.PromoteAsync();

        // The revocations use SQL, so they commit before any node has noticed the failover, and no node is signaled.
        await PostgresServer.ExecuteAsync(pair.Database, $"""
            UPDATE api_keys SET revoked_at = now() WHERE name = '{kept.Name}';
            INSERT INTO signed_out_people (person_digest, signed_out_at) VALUES (encode(sha256('user:{ann.Name}'), 'hex'), now())
            """);
        var took = (await Task.WhenAll(nodes.SelectMany(node => new[] { lost, kept, ann }.Select(caller => UntilRefusedAsync(node, caller))))).ToList();

        // This gives the database the same number of policy changes as the lost state had.
        await PutPolicyAsync(nodes[0], name, "user:sam");
        took.AddRange(await Task.WhenAll(nodes.Select(node => TimeAsync(async () =>
            await Requester.PostAsync(node, "/api/approvals", new { title = "Deploy", policy = name }) is { Status: 201, Body: { } created }
            && created.GetRawText().Contains("user:sam", StringComparison.Ordinal)))));
        return took;
    }

    private static async Task<Person> CreateKeyAsync(HttpClient node, string name)
    {
        Reply created = null!;
        await Eventually.Async(async () => (created = await Operator.PostAsync(node, "/api/keys", new { name, roles = new[] { "approver" } })).Status == 201);
        return new Person(name, created.Text("key"));
    }

    private static Task PutPolicyAsync(HttpClient node, string name, string approver) => Eventually.Async(async () =>
        (await Operator.SendAsync(node, HttpMethod.Put, "/api/policies/" + name, new { requesters = new[] { "user:" + Requester.Name }, approvers = new[] { approver } })).Status is 200 or 201);

    private static Task ShouldWorkAsync(IEnumerable<HttpClient> nodes, params Person[] callers) =>
        Task.WhenAll(nodes.SelectMany(node => callers.Select(caller => Eventually.Async(async () => (await caller.GetAsync(node, Inbox)).Status == 200))));

    private static Task<TimeSpan> UntilRefusedAsync(HttpClient node, Person caller) => TimeAsync(async () => (await caller.GetAsync(node, Inbox)).Status == 401);

    private static async Task<TimeSpan> TimeAsync(Func<Task<bool>> condition)
    {
        var startedAt = Stopwatch.GetTimestamp();
        await Eventually.Async(condition);
        return Stopwatch.GetElapsedTime(startedAt);
    }
}
