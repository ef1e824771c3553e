using System.Diagnostics;
using System.Text.Json.Nodes;
using Approvals.Cluster.Tests.Support;
using Approvals.Testing;

namespace Approvals.Cluster.Tests;

/// <summary>Checks that a rollback to version 0.1.0 loses no revocation, and that its clients never ignore one.</summary>
[Collection("Under load")]
[Trait("Tier", "Soak")]
public sealed class RoutingUpgradeTests
{
    private const string Always = """{"path":"","op":"exists"}""";
    private const string Plain = """{"title":"Deploy","approvers":["user:ann"]}""";

    private static readonly Person Operator = Person.Of("olga", "operator");
    private static readonly Person Ann = Person.Of("ann", "approver");
    private static readonly Person Ci = Person.Of("ci", "requester");

    private static string Released => ReleasedServer.Of("0.1.0");

    [Fact]
    public async Task Revocation_survives_a_rollback_during_which_the_older_version_rewrites_the_request()
    {
        await using var site = NodesOnDatabase.Sqlite();
        var node = await site.StartNodeAsync();
        var id = (await Ci.PostAsync(node.Client, "/api/approvals", JsonNode.Parse(Plain))).Text("id");
        (await Ann.PostAsync(node.Client, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        (await RevokeAsync(node, id)).ShouldBe(200);
        (await node.StopAsync()).ShouldBe(0, node.Output);
        var rollback = $"cd '{site.Directory}' && dotnet '{HostProcess.CurrentAssembly}' db migrate --to 28 --allow-data-loss";
        (await RunAsync(node, rollback, "")).Exit.ShouldBe(0);
        node.Assembly = Released;
        await node.StartAsync();
        (await Ci.PostAsync(node.Client, $"/api/approvals/{id}/comments", new { text = "After the rollback" })).Status.ShouldBe(201);
        (await node.StopAsync()).ShouldBe(0, node.Output);
        (await site.ReadAsync("SELECT state FROM approval_requests")).ShouldHaveSingleItem().ShouldNotContain("revocation");

        node.Assembly = HostProcess.CurrentAssembly;
        await node.StartAsync();

        (await Ci.GetAsync(node.Client, $"/api/approvals/{id}/gate")).Status.ShouldBe(410);
        using var receipt = new HttpRequestMessage(HttpMethod.Get, $"/api/approvals/{id}/receipt");
        receipt.Headers.Authorization = new("Bearer", Ci.Token);
        using var signed = await node.Client.SendAsync(receipt);
        ((int)signed.StatusCode).ShouldBe(200, "the state matches the audit log again");
    }

    [Fact]
    public async Task Released_clients_stop_at_a_revocation_and_at_an_automatic_rejection()
    {
        await using var site = NodesOnDatabase.Sqlite();
        var node = await site.StartNodeAsync();
        var routed = JsonNode.Parse($$"""{"autoReject":[{"when":{{Always}},"reason":"Never on Fridays."}]}""");
        (await Operator.SendAsync(node.Client, HttpMethod.Put, "/api/policies/routed", routed)).Status.ShouldBe(201);
        var folder = Path.GetDirectoryName(Released);
        string[] clients =
        [
            $"dotnet '{folder}/cli/approvals.dll' request --title Deploy --policy $POLICY --idempotency-key cli-$POLICY --wait",
            $"""PYTHONPATH='{folder}/python' python3 -B -c "from approvals import gate; gate.ask('Deploy', policy='$POLICY', idempotency_key='python-$POLICY')" """,
        ];
        (await Operator.SendAsync(node.Client, HttpMethod.Put, "/api/policies/automatic", JsonNode.Parse($$"""{"autoApprove":{{Always}}}"""))).Status.ShouldBe(201);

        foreach (var client in clients)
        {
            var rejected = await RunAsync(node, client, "routed");
            (rejected.Exit != 0, rejected.Text.Contains("Never on Fridays.", StringComparison.Ordinal)).ShouldBe((true, true), rejected.Text);
            (await RunAsync(node, client, "automatic")).Exit.ShouldBe(0);
            var requests = await site.ReadAsync("SELECT id FROM approval_requests");
            var id = (await Ci.GetAsync(node.Client, "/api/approvals/history?limit=1")).Body!.Value.GetProperty("items")[0].GetProperty("id").GetString()!;
            (await RevokeAsync(node, id)).ShouldBe(200);

            var revoked = await RunAsync(node, client, "automatic");

            (revoked.Exit != 0, revoked.Text.Contains("revoked", StringComparison.Ordinal)).ShouldBe((true, true), revoked.Text);
            (await site.ReadAsync("SELECT id FROM approval_requests")).Count.ShouldBe(requests.Count);
        }
    }

    private static async Task<int> RevokeAsync(HostProcess node, string id) => (await Ci.PostAsync(node.Client, $"/api/approvals/{id}/revoke", new { reason = "Mistake" })).Status;

    private static async Task<(int Exit, string Text)> RunAsync(HostProcess node, string command, string policy)
    {
        var start = new ProcessStartInfo("timeout", ["120", "sh", "-c", command + " 2>&1"]) { RedirectStandardOutput = true, UseShellExecute = false };
        (start.Environment["APPROVALS_URL"], start.Environment["APPROVALS_TOKEN"], start.Environment["POLICY"]) = (node.Client.BaseAddress!.ToString(), Ci.Token, policy);
        using var process = Process.Start(start)!;
        var text = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        return (process.ExitCode, text);
    }
}
