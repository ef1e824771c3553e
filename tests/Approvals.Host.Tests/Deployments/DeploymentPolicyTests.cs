using System.Text.Json;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Services;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Automatic approval, warnings, dry runs and replays of policies with an environment.</summary>
public sealed class DeploymentPolicyTests(DeploymentServers.OnSqlite servers) : IClassFixture<DeploymentServers.OnSqlite>
{
    private static readonly User Auditor = User.Of("audrey@company.com", ["auditor"]);

    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task Policy_that_always_approves_is_returned_as_true_and_stored_as_a_condition()
    {
        var requester = User.Of("always@company.com", ["requester"]);
        var policy = "'requesters':['user:always@company.com'],'autoApprove':true,'form':[{'name':'note'}],'enforceForm':true";

        var saved = (await PutAsync(Root, "always", policy)).Expect(201).Json;

        saved.GetProperty("autoApprove").GetBoolean().ShouldBeTrue();
        saved.GetProperty("warnings").GetArrayLength().ShouldBe(0);
        var audit = (await servers.One.GetAsync(Root, "/api/policies/always/audit")).Expect(200);
        audit.Text.ShouldContain("""
            "autoApprove":{"path":"","op":"exists"}
            """);
        foreach (var context in new[] { "{}", "{'token':'[masked]','…':'[omitted]'}" })
        {
            var created = await servers.One.PostAsync(requester, "/api/approvals", Json($"'title':'Deploy','context':{context}"));
            created.Expect(201).String("status").ShouldBe("approved");
        }
    }

    [Theory]
    [InlineData("true", "approved")]
    [InlineData("false", "pending")]
    public async Task Request_can_set_a_boolean(string value, string status)
    {
        var created = await servers.One.PostAsync(
            User.Of("own-rules@company.com", ["requester"]), "/api/approvals", Json($"'title':'Deploy','autoApprove':{value}"));

        created.Expect(201).String("status").ShouldBe(status);
    }

    [Theory]
    [InlineData("'autoApprove':'yes'", "autoApprove")]
    [InlineData("'autoApprove':{'pth':'/a'}", "autoApprove.pth")]
    [InlineData("'autoApprove':true,'timeout':1", "timeout")]
    public async Task Error_names_only_the_wrong_field(string policy, string field)
    {
        var refused = (await PutAsync(Root, "wrong", policy)).Expect(400);

        refused.Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).ShouldBe([field]);
    }

    [Theory]
    [InlineData("stagign", "unknown-environment")]
    [InlineData("staging", "")]
    public async Task Auditor_checks_a_draft_but_cannot_save_it(string from, string warning)
    {
        var policy = $"'environment':'production','promoteFrom':'{from}','autoApprove':true";

        var checks = (await PutAsync(Auditor, "checked?dryRun=true", policy)).Expect(200).Json.GetProperty("warnings");

        string.Join(' ', checks.EnumerateArray().Select(found => found.GetProperty("code").GetString())).ShouldBe(warning);
        (await PutAsync(Auditor, "checked", policy)).Expect(403);
        (await PutAsync(Auditor, "checked?dryRun=false", policy)).Expect(403);
        (await PutAsync(Ann, "checked?dryRun=true", policy)).Expect(403);
        (await servers.One.SendAsync(Auditor, HttpMethod.Put, "/api/policies", Json("'policies':{'plain':null}"))).Expect(403);
        (await servers.One.SendAsync(Auditor, HttpMethod.Delete, "/api/policies/plain", null)).Expect(403);
        (await servers.One.GetAsync(Root, "/api/policies/checked")).Expect(404);
    }

    [Fact]
    public async Task Replay_applies_promotion_as_it_was_at_the_creation()
    {
        await shop.DeployAsync(Staging, 1);
        var promoted = await shop.AskAsync(Emergency, 1);
        var early = await shop.AskAsync(Emergency, 2);
        var staging = await shop.BeginAsync(Staging, 2);
        var meanwhile = await shop.AskAsync(Emergency, 2, "eu");
        (await shop.ReportAsync(Staging, staging, "succeeded")).Expect(200);

        var replay = await ReplayAsync("emergency", "'environment':'production','promoteFrom':'staging'");

        replay.ShouldNotContainKey(promoted.String("id"));
        replay[early.String("id")].ShouldMatch("^rejects: .* has never run in staging");
        replay[meanwhile.String("id")].ShouldMatch("^rejects: .* reported no result");
    }

    [Fact]
    public async Task Replay_uses_the_recorded_promotion_and_exempts_nested_requests()
    {
        var rejected = (await shop.AskAsync(Promoted, 1)).String("id");
        await shop.DeployAsync(Staging, 1);
        var outer = await shop.BeginAsync(Promoted, 1);
        (await shop.SendAsync(Promoted, new { title = "Migrate" }, ("Enclosing-Approvals", outer))).String("status").ShouldBe("pending");

        (await ReplayAsync("promoted", "'environment':'production','promoteFrom':'staging'")).ShouldBeEmpty();
        (await ReplayAsync("promoted", "'environment':'production'")).ShouldHaveSingleItem().Key.ShouldBe(rejected);
    }

    [Fact]
    public async Task Replay_reports_refused_services_and_changed_groups()
    {
        var named = (await shop.AskAsync(Production, 1)).String("id");
        var older = new { title = "Deploy", concurrency = "billing-production" };
        var derived = (await shop.SendAsync(Production, older)).Expect(201).String("id");

        var limited = await ReplayAsync("production", "'environment':'production','services':['billing']");
        var moved = await ReplayAsync("production", "'environment':'live'");
        var removed = await ReplayAsync("production", "'description':'No environment'");

        limited.ShouldHaveSingleItem().Value.ShouldBe($"refuses: refused: The policy does not accept the service {shop.Service}.");
        moved[named].ShouldBe($"changes-terms: joins the group of {shop.Service} in live");
        moved[derived].ShouldBe("changes-terms: joins the group of billing-production in live");
        removed[named].ShouldStartWith("refuses: ");
        removed[derived].ShouldBe("changes-terms: leaves the group of billing in production");
    }

    private static JsonNode Json(string members) => JsonNode.Parse($"{{{members.Replace('\'', '"')}}}")!;

    private Task<Reply> PutAsync(User caller, string path, string members) =>
        servers.One.SendAsync(caller, HttpMethod.Put, $"/api/policies/{path}", Json(members));

    /// <returns>The change and its description, by request ID.</returns>
    private async Task<Dictionary<string, string>> ReplayAsync(string policy, string members)
    {
        var draft = Json($"'approvers':['user:{Ann.Name}'],{members}");
        List<JsonElement> differences = [];
        for (var query = ""; query is not null;)
        {
            var page = (await servers.One.PostAsync(Auditor, $"/api/policies/{policy}/replay{query}", draft)).Expect(200).Json;
            differences.AddRange(page.GetProperty("items").EnumerateArray());
            query = page.GetProperty("nextCursor").GetString() is { } cursor ? $"?cursor={cursor}" : null;
        }

        return differences.ToDictionary(
            found => found.GetProperty("id").GetString()!,
            found => $"{found.GetProperty("change")}: {found.GetProperty("after")}",
            StringComparer.Ordinal);
    }
}
