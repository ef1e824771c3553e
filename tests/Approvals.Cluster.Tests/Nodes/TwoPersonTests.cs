using Approvals.Cluster.Tests.Support;

namespace Approvals.Cluster.Tests.Nodes;

/// <summary>Two-person administration on real nodes.</summary>
[Trait("Tier", "Release")]
public sealed class TwoPersonTests
{
    private static readonly (string, string)[] Settings =
        [("Approvals__Admin__Approvers__0", "user:sam"), ("RateLimits__PermitsPerMinute", "0")];

    private static readonly Person Olga = Person.Of("olga", "operator");
    private static readonly Person Sam = Person.Of("sam", "approver");

    [Fact]
    public async Task Each_approval_is_used_once_when_two_nodes_race_and_survives_a_kill()
    {
        const int Rounds = 200;
        await using var site = await NodesOnDatabase.PostgresAsync();
        HostProcess[] nodes = [await site.StartNodeAsync(Settings), await site.StartNodeAsync(Settings)];
        for (var round = 0; round < Rounds; round++)
        {
            var name = $"race-{round}";
            var proposals = await Task.WhenAll(nodes.Select(node => CreateKeyAsync(node, name)));
            var id = proposals.Select(RequestOf).Distinct(StringComparer.Ordinal).ShouldHaveSingleItem();
            await ApproveAsync(nodes[round % 2], id);

            var repeats = await Task.WhenAll(nodes.Select(node => CreateKeyAsync(node, name)));

            repeats.Select(reply => reply.Status).ShouldBe([201, 403], ignoreOrder: true);
            RequestOf(repeats.Single(reply => reply.Status == 403)).ShouldNotBe(id);
        }

        await ApproveAsync(nodes[0], RequestOf(await CreateKeyAsync(nodes[0], "after-kill")));
        await nodes[0].KillAsync();
        (await CreateKeyAsync(nodes[1], "after-kill")).Status.ShouldBe(201);

        (await site.ReadAsync("SELECT name FROM api_keys")).Count.ShouldBe(Rounds + 1);
        var logged = await site.ReadAsync("SELECT approval_id FROM admin_log WHERE type = 'key.created'");
        logged.Count.ShouldBe(Rounds + 1);
        logged.ShouldBeUnique();
    }

    private static Task<Reply> CreateKeyAsync(HostProcess node, string name) => Olga.PostAsync(node.Client, "/api/keys", new { name });

    private static string RequestOf(Reply refusal)
    {
        refusal.Text("code").ShouldBe("approval-required");
        return refusal.Body!.Value.GetProperty("approval").GetProperty("id").GetString()!;
    }

    private static async Task ApproveAsync(HostProcess node, string id) =>
        (await Sam.PostAsync(node.Client, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
}
