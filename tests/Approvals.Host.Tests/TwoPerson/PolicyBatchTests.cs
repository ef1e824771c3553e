using System.Text.Json;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

[Collection(WithAdminSite.Name)]
[Trait("Tier", "CI")]
public sealed class PolicyBatchTests(AdminSite admin)
{
    [Fact]
    public async Task Moving_a_requester_between_two_policies_is_one_request_and_one_transaction()
    {
        await admin.ApproveAndApplyAsync(await PutAsync(admin.Site, new { old = Binding("ci", "web"), next = Binding("shop") }));

        var refusal = await PutAsync(admin.Site, new { old = Binding("web"), next = Binding("shop", "ci") });

        var proposal = refusal.Json.GetProperty("approval");
        proposal.GetProperty("title").GetString().ShouldBe("Change policies next, old");
        proposal.GetProperty("description").ValueKind.ShouldBe(JsonValueKind.Null, "nobody becomes unbound");
        (await admin.ReadAsync("/api/policies/old")).ToString().ShouldContain("service:ci");
        await admin.ApproveAndApplyAsync(refusal);
        var entries = await admin.Site.SqlAsync(
            $"SELECT count(*) || ' ' || count(DISTINCT at) FROM admin_log WHERE approval_id = '{proposal.GetProperty("id")}'");
        entries.ShouldBe("2 1");
        (await admin.ReadAsync("/api/policies/next")).ToString().ShouldContain("service:ci");
        var changes = await new Evidence.EvidenceSite { Site = admin.Site }.RowsAsync("changes.csv");
        var ofPolicies = changes.Where(row => row["subject"].StartsWith("policy:", StringComparison.Ordinal));
        ofPolicies.TakeLast(2).Select(row => $"{row["subject"]} {row["proposedBy"]} {row["approvedBy"]}").ShouldBe(
            ["policy:next user:olga@example.com user:sam@example.com", "policy:old user:olga@example.com user:sam@example.com"]);
    }

    [Fact]
    public async Task Change_that_leaves_a_requester_unbound_says_so()
    {
        await admin.ApproveAndApplyAsync(await PutAsync(admin.Site, new { loose = Binding("etl", "cron") }));

        var dryRun = await PutAsync(admin.Site, new { loose = Binding("cron") }, "?dryRun=true");
        var single = await admin.Site.CallAsync(Olga, HttpMethod.Put, "/api/policies/loose", Binding("cron"));

        dryRun.Json.GetProperty("unbound").ToString().ShouldBe("""["service:etl"]""");
        single.Json.GetProperty("approval").GetProperty("description").GetString()!.ShouldContain("no policy binds service:etl");
    }

    [MatrixTheory]
    [MemberData(nameof(LocalSite.Providers), MemberType = typeof(LocalSite))]
    public async Task Without_two_person_administration_a_batch_is_stored_whole_or_not_at_all(string provider)
    {
        await using var site = await LocalSite.StartAsync(provider);

        var invalid = await PutAsync(site, new { first = Binding("ci"), second = new { requireMinApprovers = 0 } });

        invalid.Status.ShouldBe(400);
        invalid.Text.ShouldContain("policies.second.requireMinApprovers");
        (await NamesAsync()).ShouldBeEmpty();
        (await PutAsync(site, new { first = Binding("ci"), second = Binding("web") })).Status.ShouldBe(200);
        (await PutAsync(site, new { first = (object?)null, second = Binding("web", "ci") })).Status.ShouldBe(200);
        (await NamesAsync()).ShouldBe(["second"]);

        async Task<IEnumerable<string?>> NamesAsync() => (await site.CallAsync(Olga, HttpMethod.Get, "/api/policies")).Json
            .GetProperty("items").EnumerateArray().Select(policy => policy.GetProperty("name").GetString());
    }

    private static object Binding(params string[] services) =>
        new { requesters = services.Select(name => "service:" + name), approvers = (string[])["group:release"] };

    private static Task<BrowserResponse> PutAsync(LocalSite site, object policies, string query = "") =>
        site.CallAsync(Olga, HttpMethod.Put, "/api/policies" + query, new { policies });
}
