using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Npgsql;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>Kills nodes (kill -9) while newer requests replace older ones.</summary>
[Trait("Tier", "Release")]
public sealed class SupersedeKillTests(ITestOutputHelper output)
{
    /// <summary>So many, because each has one request under way when a node dies.</summary>
    private const int Groups = 24;

    private static readonly int Deaths = Rounds.Of(1);

    /// <summary>How many requests each group sends, one after the other: six before each death, and six after the last.</summary>
    private static readonly int Requests = 6 * (Deaths + 1);

    private static readonly Person Requester = Person.Of("ci@company.com", "requester");

    [Fact]
    public async Task Only_the_newest_request_stays_and_every_other_one_ends_once()
    {
        await using var cluster = await TestCluster.StartAsync(3, namespaces: false);
        var seed = Rounds.Seed();
        output.WriteLine($"APPROVALS_SEED={seed}");
        var random = new Random(seed);
        var asked = 0;
        var asking = Task.WhenAll(Enumerable.Range(0, Groups).Select(async group =>
        {
            for (var i = 0; i < Requests; i++)
            {
                var key = Guid.NewGuid().ToString();
                await Eventually.Async(() => IsAskedAsync(cluster, group, key), TimeSpan.FromSeconds(60), "a request was not taken");
                Interlocked.Increment(ref asked);
            }
        }));
        for (var death = 1; death <= Deaths; death++)
        {
            await Eventually.Async(() => Volatile.Read(ref asked) >= death * Groups * Requests / (Deaths + 1), TimeSpan.FromSeconds(60));
            var node = cluster.Nodes[random.Next(cluster.Nodes.Count)];
            output.WriteLine($"node {node.Number} dies after {asked} requests");
            await node.Host.KillAsync();
            if (death < Deaths)
                await node.Host.StartAsync();
        }

        await asking;
        await Eventually.Async(
            async () => await CountAsync(cluster, "SELECT count(*) FROM approval_requests WHERE status = 'pending'") == Groups, TimeSpan.FromSeconds(60), "an older request stayed");
        output.WriteLine($"{asked} requests, {await CountAsync(cluster, "SELECT count(*) FROM approval_requests WHERE cause = 'superseded'")} of them replaced");
        (await CountAsync(cluster, "SELECT count(*) FROM approval_requests")).ShouldBe(Groups * Requests);
        (await CountAsync(cluster, "SELECT count(*) FROM approval_requests WHERE cause = 'superseded'")).ShouldBe(Groups * (Requests - 1));
        (await CountAsync(cluster, "SELECT count(*) FROM approval_audit_log WHERE type = 'decided'")).ShouldBe(Groups * (Requests - 1));
        (await CountAsync(cluster, """
            SELECT count(*) FROM approval_requests p JOIN approval_requests n
              ON n.request::json ->> 'concurrency' = p.request::json ->> 'concurrency' AND (n.created_at, n.id) > (p.created_at, p.id)
            WHERE p.status = 'pending'
            """)).ShouldBe(0, "a newer request was replaced by an older one");
    }

    private static async Task<bool> IsAskedAsync(TestCluster cluster, int group, string key)
    {
        try
        {
            var body = new { title = "Deploy", approvers = new[] { "user:ann@company.com" }, concurrency = $"group-{group}" };
            return (await Requester.PostAsync(cluster.ChooseEndpoint().Client, "/api/approvals", body, key)).Status is 200 or 201;
        }
        catch (HttpRequestException)
        {
            // The node was killed.
            return false;
        }
    }

    private static async Task<long> CountAsync(TestCluster cluster, string sql)
    {
        await using var connection = new NpgsqlConnection(cluster.Database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        return (long)(await command.ExecuteScalarAsync())!;
    }
}
