using Approvals.Cluster.Tests.Load;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests.NodeFailures;

/// <summary>The node dies (kill -9) between the approval of changes and their automatic application.</summary>
[Trait("Tier", "Release")]
public sealed class ProposalKillTests
{
    private const int ChangesPerRound = 20;
    private const string Applied = "SELECT subject FROM admin_log WHERE type = 'group.created'";

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Approved_change_is_applied_exactly_once(string provider)
    {
        await using var site = await NodesOnDatabase.OnAsync(provider);
        var node = await site.StartNodeAsync(
            ("Approvals__Admin__Approvers", "user:" + AdminClient.Approver.Name), ("RateLimits__PermitsPerMinute", "0"));
        var names = new List<string>();
        var interrupted = 0;
        for (var round = 0; round < Rounds.Of(2); round++)
        {
            for (var change = 0; change < ChangesPerRound; change++)
            {
                var id = await PageProposer.ProposeGroupAsync(node.Client, $"team-{names.Count}", default);
                (await AdminClient.Approver.PostAsync(node.Client, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
                names.Add($"group:team-{names.Count}");
            }

            await node.KillAsync();
            interrupted += names.Count - (await site.ReadAsync(Applied)).Count;
            await node.StartAsync();
            await Eventually.Async(async () => await site.ReadAsync("SELECT approval_id FROM watched_proposals") is []);
        }

        (await site.ReadAsync(Applied)).ShouldBe(names, ignoreOrder: true);
        (await site.ReadAsync("SELECT apply_error FROM admin_requests WHERE apply_error IS NOT NULL")).ShouldBeEmpty();
        interrupted.ShouldBeGreaterThan(0, "a kill after every change was applied proves nothing");
    }
}
