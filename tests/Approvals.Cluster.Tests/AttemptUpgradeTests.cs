using System.Net.Http.Headers;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Records attempts, replays and requests for changes while a node of version 0.6.0 hosts some of the shards.</summary>
[Collection("Under load")]
[Trait("Tier", "Soak")]
public sealed class AttemptUpgradeTests
{
    /// <summary>Enough that each node almost certainly hosts some of them.</summary>
    private const int Requests = 16;

    private static readonly Person Ci = Person.Of("ci", "requester");
    private static readonly Person Ann = Person.Of("ann", "approver");
    private static readonly object Failure = new { outcome = "failed" };

    [Fact]
    public async Task New_node_records_attempts_and_requested_changes_that_the_previous_release_can_read()
    {
        await using var cluster = await TestCluster.StartReleasedAsync(2, ReleasedServer.Of("0.6.0"));
        var upgraded = cluster.Nodes[1].Host;
        (await upgraded.StopAsync()).ShouldBe(0, upgraded.Output);
        upgraded.Assembly = HostProcess.CurrentAssembly;
        await upgraded.StartAsync();
        await cluster.MendAsync();
        var oldestCompatible = await OldestCompatibleAsync(cluster);
        var (older, newer) = (cluster.Nodes[0].Host.Client, upgraded.Client);

        for (var number = 0; number < Requests; number++)
        {
            await RetryAsync(older, newer, claim: true, $"claimed-{number}");
            await RetryAsync(older, newer, claim: false, $"replayed-{number}");
            await RequestChangesAsync(older, newer);
        }

        (await OldestCompatibleAsync(cluster)).ShouldBe(oldestCompatible);
    }

    private static async Task RetryAsync(HttpClient older, HttpClient newer, bool claim, string concurrency)
    {
        var created = await Ci.PostAsync(older, "/api/approvals", new { title = "Deploy", concurrency });
        var path = "/api/approvals/" + created.Text("id");
        await ExpectAsync(Ann.PostAsync(older, path + "/approve"));
        var start = new { reportsResult = true, claim };

        await ExpectAsync(Ci.PostAsync(newer, path + "/start", start, "run"));
        await ExpectAsync(Ci.PostAsync(newer, path + "/result", Failure));
        await ExpectAsync(Ci.PostAsync(newer, path + "/start", start, "run"));
        await ExpectAsync(Ci.PostAsync(newer, path + "/result", new { outcome = "succeeded" }));

        (await Ci.GetAsync(newer, path)).Number("attempts").ShouldBe(2);
        var read = (await Ci.GetAsync(older, path)).Body!.Value;
        read.GetProperty("result").GetProperty("outcome").GetString().ShouldBe("succeeded");
        (read.GetProperty("collectedAt").GetString() is not null).ShouldBe(claim);
        var timeline = await PageAsync(older, $"/approvals/{created.Text("id")}/timeline");
        timeline.Split("started the action").Length.ShouldBe(3);
        timeline.ShouldContain("all hashes match");
        (await PageAsync(older, "/approvals/" + created.Text("id"))).ShouldContain("Succeeded");
        (await Ci.PostAsync(older, path + "/collect", key: "another-run")).Status.ShouldBe(claim ? 409 : 200);
    }

    private static async Task RequestChangesAsync(HttpClient older, HttpClient newer)
    {
        var id = (await Ci.PostAsync(older, "/api/approvals", new { title = "Refund", context = new { amount = 500 } })).Text("id");
        var path = "/api/approvals/" + id;
        var suggestion = new Dictionary<string, int> { ["/amount"] = 200 };

        await ExpectAsync(Ann.PostAsync(newer, path + "/reject", new { reason = "Less.", changesRequested = true, suggestion }));

        var decision = (await Ci.GetAsync(newer, path)).Body!.Value.GetProperty("decision");
        decision.GetProperty("suggestion").GetProperty("/amount").GetInt32().ShouldBe(200);
        var read = await Ci.GetAsync(older, path);
        read.Text("status").ShouldBe("rejected");
        read.Body!.Value.GetProperty("decision").GetProperty("reason").GetString().ShouldBe("Less. (Suggested: amount = 200)");
        (await Ci.PostAsync(older, path + "/start")).Text("code").ShouldBe("not-approved");
        (await Ci.PostAsync(older, path + "/comments", new { text = "Will do." })).Status.ShouldBe(201);
        foreach (var node in new[] { older, newer })
            (await PageAsync(node, $"/approvals/{id}/timeline")).ShouldContain("all hashes match");
    }

    private static async Task ExpectAsync(Task<Reply> call)
    {
        var reply = await call;
        reply.Status.ShouldBe(200, reply.Body.ToString());
    }

    private static async Task<string> PageAsync(HttpClient node, string path)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", Ann.Token);
        using var response = await node.SendAsync(request);
        return await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    private static async Task<object?> OldestCompatibleAsync(TestCluster cluster)
    {
        await using var connection = new Npgsql.NpgsqlConnection(cluster.Database);
        await connection.OpenAsync();
        await using var command = new Npgsql.NpgsqlCommand("SELECT max(compatible_from) FROM schema_migrations", connection);
        return await command.ExecuteScalarAsync();
    }
}
