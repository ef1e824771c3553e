using Approvals.Cluster.Tests.Restoring;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>The released servers write the state, and this build derives it again without a manual step.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class StateUpgradeTests
{
    private const string Clean = "1 approvals, 0 different, 0 erased and skipped\n";

    private static readonly Person Ci = Person.Of("ci", "requester");
    private static readonly Person Ann = Person.Of("ann", "approver");
    private static readonly Person Operator = Person.Of("olga", "operator");

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Result_that_0_7_0_stored_is_found_by_the_filter_after_the_rebuild(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync(ReleasedServer.Predecessor);
        var created = await Ci.PostAsync(site.Node.Client, "/api/approvals", new { title = "Release" });
        var path = "/api/approvals/" + created.Text("id");
        (await Ann.PostAsync(site.Node.Client, path + "/approve")).Status.ShouldBe(200);
        (await Ci.PostAsync(site.Node.Client, path + "/result", new { outcome = "failed" })).Status.ShouldBe(200);
        await site.StopAsync();

        await site.StartAsync();

        await Eventually.Async(async () => await site.RunAsync("approvals-server rebuild --check") == Clean);
        var failed = await Ci.GetAsync(site.Node.Client, "/api/approvals/history?result=failed");
        failed.Body!.Value.GetProperty("items").GetArrayLength().ShouldBe(1);
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Comment_that_the_previous_release_stores_after_a_rollback_is_noticed_and_is_not_tampering(string provider)
    {
        await using var site = await Installation.CreateAsync(provider);
        await site.StartAsync();
        var path = await ReplaceAnnAsync(site.Node.Client);
        await site.StopAsync();
        await site.StartAsync(ReleasedServer.Previous);
        (await Ci.PostAsync(site.Node.Client, path + "/comments", new { text = "Ready." })).Status.ShouldBe(201);
        await site.StopAsync();

        (await site.RunAsync("approvals-server rebuild --check")).ShouldEndWith("1 written by an older version and skipped\n");
        await site.StartAsync();

        (await Ann.DeleteAsync(site.Node.Client, path + "/delegate")).Status.ShouldBe(403);
        await Eventually.Async(async () => await site.RunAsync("approvals-server rebuild --check") == Clean);
    }

    private static async Task<string> ReplaceAnnAsync(HttpClient node)
    {
        var created = await Ci.PostAsync(node, "/api/approvals", new { title = "Release", approvers = (string[])["user:ann"] });
        var path = "/api/approvals/" + created.Text("id");
        (await Operator.PostAsync(node, path + "/replace", new { from = "user:ann", to = "user:bob" })).Status.ShouldBe(200);
        return path;
    }
}
