using Approvals.Client.Transport;
using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Nodes;

/// <summary>Erases a person while others use the service, and kills the node (kill -9) in the middle.</summary>
[Trait("Tier", "Release")]
public sealed class PersonErasureTests(ITestOutputHelper output)
{
    private const int Count = 60;

    private static readonly ParallelOptions EightAtOnce = new() { MaxDegreeOfParallelism = 8 };

    /// <summary>Stands in every text that Eve writes.</summary>
    private const string Secret = "zebrafish";

    private static readonly Person Eve = Person.Of("eve@private.example", "requester", "approver");
    private static readonly Person Ann = Person.Of("ann@company.com", "requester", "approver");
    private static readonly Person Root = Person.Of("root@company.com", "operator");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Nothing_of_an_erased_person_is_left_in_the_database_and_every_chain_is_whole(string provider)
    {
        await using var site = await NodesOnDatabase.OnAsync(provider);
        var node = await site.StartNodeAsync(
            ("Channels__Groups__ops__Users__0", "user:" + Eve.Name),
            // A node that starts after a kill waits this long for the one that was killed, and for the deliveries that this one had begun.
            ("Cluster__HeartbeatInterval", "500ms"), ("Cluster__NodeTimeout", "2s"), ("Channels__Delivery__SendTimeout", "1s"), ("Channels__Delivery__Lease", "2s"));
        var load = new SteadyLoad(() => new HttpClient(new ConnectionResetHandler(new SocketsHttpHandler())) { BaseAddress = node.Client.BaseAddress }, perSecond: 10, repeats: 20);
        var loading = load.RunAsync();
        // The erasure goes by the time of creation, so it begins with the one that is created before all others.
        var first = await DecideAsync(node.Client, (Eve, Ann));
        await Parallel.ForAsync(1, Count, EightAtOnce, async (i, _) => await DecideAsync(node.Client, (i % 2 == 0) ? (Eve, Ann) : (Ann, Eve)));
        // Eve is told of this one, because the configuration names her for the group.
        var told = (await Ann.PostAsync(node.Client, "/api/approvals", new { title = "For the group", approvers = new[] { "group:ops" } })).Text("id");
        (await Root.PostAsync(node.Client, $"/api/approvals/{told}/override", new { outcome = "approved", reason = "Urgent" })).Status.ShouldBe(200);
        (await ReadEverythingAsync(site)).ShouldSatisfyAllConditions(all => all.ShouldContain(Eve.Name), all => all.ShouldContain(Secret));

        var interrupted = EraseAsync(node.Client);
        await Eventually.Async(async () => (await Root.GetAsync(node.Client, "/api/approvals/" + first)).Text("title") == "(erased)");
        await node.KillAsync();
        await Should.ThrowAsync<HttpRequestException>(interrupted);
        await node.StartAsync();

        var erased = new List<int>();
        await Eventually.Async(
            async () =>
            {
                erased.Add(await EraseAsync(node.Client));
                return erased[^1] == 0;
            },
            TimeSpan.FromSeconds(60), "each repeat found the person again");
        output.WriteLine($"after the kill: {string.Join(", ", erased)}; {load.Succeeded} other requests");
        erased[0].ShouldBeGreaterThan(0, "the kill came too late to interrupt anything");
        load.Stop();
        await loading;

        (await ReadEverythingAsync(site)).ShouldSatisfyAllConditions(
            all => all.ShouldNotContain(Eve.Name, Case.Insensitive), all => all.ShouldNotContain(Secret, Case.Insensitive), all => all.ShouldContain(Ann.Name));
        (await Root.GetAsync(node.Client, "/api/approvals/" + told)).Text("title").ShouldBe("For the group");
        var trails = await AuditTrails.OfEverythingAsync(node.Client);
        trails.Breaches.ShouldBeEmpty();
        trails.Count.ShouldBeGreaterThan(Count);
    }

    /// <summary>Eve asks or votes, and writes wherever people can write.</summary>
    private static async Task<string> DecideAsync(HttpClient node, (Person Requester, Person Approver) people)
    {
        var isOwn = people.Requester == Eve;
        var text = isOwn ? Secret : "Deploy";
        var created = await people.Requester.PostAsync(
            node, "/api/approvals", new
            {
                title = text,
                description = text,
                context = new Dictionary<string, string> { [text] = text },
                workflowId = text,
                jobId = text,
                tags = new Dictionary<string, string> { [text] = text },
                approvers = new[] { "user:" + people.Approver.Name },
                notifyUsers = new[] { Eve.Name },
            },
            key: text + Guid.NewGuid());
        created.Status.ShouldBe(201);
        var path = "/api/approvals/" + created.Text("id");
        (await Eve.PostAsync(node, path + "/comments", new { text = Secret })).Status.ShouldBe(201);
        (await people.Approver.PostAsync(node, path + "/approve", new { comment = isOwn ? "Fine" : Secret })).Status.ShouldBe(200);
        return created.Text("id");
    }

    private static async Task<int> EraseAsync(HttpClient node)
    {
        var reply = await Root.PostAsync(node, $"/api/people/{Eve.Name}/erase", new { reason = "Asked to be forgotten" });
        reply.Status.ShouldBe(200);
        reply.Body!.Value.GetProperty("pending").GetArrayLength().ShouldBe(0);
        return reply.Number("erased");
    }

    /// <summary>The text of every column of every table.</summary>
    private static async Task<string> ReadEverythingAsync(NodesOnDatabase site)
    {
        var tables = await site.ReadAsync(site.PostgresDatabase is null ? "SELECT name FROM sqlite_master WHERE type = 'table'" : "SELECT tablename::text FROM pg_tables WHERE schemaname = 'public'");
        tables.Count.ShouldBeGreaterThan(15);
        var values = new List<string>();
        foreach (var table in tables)
            values.AddRange(await site.ReadAsync($"SELECT * FROM {table}"));
        return string.Join('\n', values);
    }
}
