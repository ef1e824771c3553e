using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Checks that version 0.2.0 never shares a database with a result, which it could not read and would drop.</summary>
[Collection("Under load")]
[Trait("Tier", "System")]
public sealed class ResultUpgradeTests
{
    private static readonly Person Ann = Person.Of("ann", "approver");
    private static readonly Person Ci = Person.Of("ci", "requester");

    private readonly string released = ReleasedServer.Of("0.2.0");

    [Fact]
    public async Task Result_is_refused_until_no_older_node_can_run()
    {
        await using var cluster = await TestCluster.StartReleasedAsync(2, released);
        var newer = cluster.Nodes[0].Host;
        var older = cluster.Nodes[1].Host;
        await UpgradeAsync(cluster, newer);
        var request = new { title = "Deploy", approvers = (string[])["user:ann"] };
        var id = (await Ci.PostAsync(older.Client, "/api/approvals", request)).Text("id");
        (await ReportAsync(newer, id)).ShouldBe(409);
        (await Ann.PostAsync(older.Client, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);

        (await ReportAsync(newer, id)).ShouldBe(503);
        (await ReportAsync(older, id)).ShouldBe(404);

        await UpgradeAsync(cluster, older);
        await Eventually.Async(async () => await ReportAsync(newer, id) == 200);
        var read = await Ci.GetAsync(older.Client, $"/api/approvals/{id}");
        read.Body!.Value.GetProperty("result").GetProperty("outcome").GetString().ShouldBe("failed");

        (await older.StopAsync()).ShouldBe(0, older.Output);
        older.Assembly = released;
        await Should.ThrowAsync<InvalidOperationException>(older.StartAsync);
        older.Output.ShouldContain("requires schema version");
    }

    private static async Task UpgradeAsync(TestCluster cluster, HostProcess node)
    {
        (await node.StopAsync()).ShouldBe(0, node.Output);
        node.Assembly = HostProcess.CurrentAssembly;
        await node.StartAsync();
        await cluster.MendAsync();
    }

    private static async Task<int> ReportAsync(HostProcess node, string id) =>
        (await Ci.PostAsync(node.Client, $"/api/approvals/{id}/result", new { outcome = "failed" })).Status;
}
