using Approvals.Cluster.Tests.History;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;
using Xunit.Abstractions;

namespace Approvals.Cluster.Tests.Upgrades;

/// <summary>Replaces two nodes of the previous release, one at a time, while requests approve on timeout.</summary>
[Collection("Under load")]
[Trait("Tier", "Release")]
public sealed class TimeoutUpgradeTests(ITestOutputHelper output)
{
    private const string Approved = "approved in stage 0";
    private const string ApprovedInSecondStage = "approved in stage 1";

    private static readonly Person Ci = Person.Of("ci", "requester");

    [Fact]
    public async Task Rolling_upgrade_is_no_gap_and_opens_stages_beside_the_previous_release()
    {
        await using var cluster = await TestCluster.StartReleasedAsync(2, ReleasedServer.Previous);
        var first = cluster.Nodes[0].Host;
        var second = cluster.Nodes[1].Host;
        var waiting = await CreateAsync(first, stages: 2, timeoutMs: 130_000);

        await UpgradeAsync(cluster, first, other: second);
        (await OutcomesAsync(first, stages: 2)).ShouldAllBe(outcome => outcome == ApprovedInSecondStage);
        await UpgradeAsync(cluster, second, other: first);

        (await OutcomesAsync(second, stages: 2)).ShouldAllBe(outcome => outcome == ApprovedInSecondStage);
        await Eventually.Async(async () => await StateAsync(first, waiting) != "pending in stage 0", TimeSpan.FromMinutes(3));
        (await StateAsync(first, waiting)).ShouldBe("pending in stage 1");
    }

    private static async Task<string> CreateAsync(HostProcess node, int stages, int timeoutMs)
    {
        string[] names = ["user:lead", "user:cfo"];
        var rules = names.Take(stages).Select(name => new { rules = new[] { new { from = new[] { name } } } });
        var body = new { title = "Deploy", stages = rules, timeoutMs, timeoutAction = "approve" };
        var created = await Ci.PostAsync(node.Client, "/api/approvals", body);
        created.Status.ShouldBe(201);
        return "/api/approvals/" + created.Text("id");
    }

    private static async Task<string> StateAsync(HostProcess node, string path)
    {
        var request = (await Ci.GetAsync(node.Client, path)).Body!.Value;
        var reason = request.Member("decision")?.Member("reason");
        return $"{request.GetProperty("status")} in stage {request.GetProperty("stage")} {reason}".TrimEnd();
    }

    private static async Task<string> OutcomeAsync(HostProcess node, string path)
    {
        var decision = path + "/decision?wait=5";
        await Eventually.Async(async () => (await Ci.GetAsync(node.Client, decision)).Status == 200, TimeSpan.FromMinutes(2));
        return await StateAsync(node, path);
    }

    private async Task<string[]> OutcomesAsync(HostProcess node, int stages)
    {
        var paths = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => CreateAsync(node, stages, timeoutMs: 1000)));
        var outcomes = await Task.WhenAll(paths.Select(path => OutcomeAsync(node, path)));
        output.WriteLine(string.Join(", ", outcomes.CountBy(outcome => outcome)));
        return outcomes;
    }

    /// <summary>The deadlines of some requests pass while the node stops, is down and starts.</summary>
    private async Task UpgradeAsync(TestCluster cluster, HostProcess node, HostProcess other)
    {
        var paths = await Task.WhenAll(Enumerable.Range(1, 20).Select(seconds => CreateAsync(other, stages: 1, timeoutMs: 1000 * seconds)));
        (await node.StopAsync()).ShouldBe(0, node.Output);
        node.Assembly = TestedPrograms.Server;
        await node.StartAsync();
        await cluster.MendAsync();
        var outcomes = await Task.WhenAll(paths.Select(path => OutcomeAsync(other, path)));
        output.WriteLine(string.Join(", ", outcomes.CountBy(outcome => outcome)));
        outcomes.ShouldAllBe(outcome => outcome == Approved);
    }
}
