using System.Text.Json;
using Approvals.Application.PersonalData;
using Approvals.Host.Tests.Accounts;
using Approvals.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using static Approvals.Host.Tests.Evidence.EvidenceSite;

namespace Approvals.Host.Tests.Evidence;

/// <summary>Erasing a person destroys no more evidence than it must.</summary>
[Trait("Tier", "CI")]
public sealed class PersonErasureTests(EvidenceSite site) : IClassFixture<EvidenceSite>
{
    private static readonly string Root = TokenOf("root", "operator");
    private static readonly string Rita = TokenOf("rita", "requester");
    private static readonly object Reason = new { reason = "Left the company" };

    [Fact]
    public async Task Operator_who_invited_the_team_is_erased_only_from_the_requests_that_she_took_part_in()
    {
        var olga = TokenOf("olga", "operator", "requester", "approver");
        using var ann = await site.JoinAsync(olga, "ann", ["approver"]);
        string[] onlyAnn = ["user:ann@example.com"], both = ["user:ann@example.com", "user:olga@example.com"];
        string[] kept =
        [
            await site.AskAsync(Rita, new { title = "Kept", approvers = onlyAnn }),
            await site.AskAsync(Rita, new { title = "Kept", approvers = both }),
        ];
        string[] erased =
        [
            await site.AskAsync(olga, new { title = "Made", approvers = onlyAnn }),
            await site.AskAsync(Rita, new { title = "Named", approvers = onlyAnn, context = new { owner = "olga@example.com" } }),
            await site.AskAsync(Rita, new { title = "Commented", approvers = both }),
            await site.AskAsync(Rita, new { title = "Voted", approvers = both, requireMinApprovers = 2 }),
        ];
        await site.PostAsync(olga, $"/api/approvals/{erased[2]}/comments", new { text = "Fine" });
        await site.PostAsync(olga, $"/api/approvals/{erased[3]}/approve");
        foreach (var id in kept.Concat(erased))
            (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);

        var preview = (await site.PostAsync(Root, "/api/people/olga@example.com/erase?dryRun=true")).Json;
        (await TitleOfAsync(erased[0])).ShouldBe("Made");
        var result = (await site.PostAsync(Root, "/api/people/olga@example.com/erase", Reason)).Json;

        (CountsOf(preview), CountsOf(result)).ShouldBe(((4, 2), (4, 2)));
        result.GetProperty("remaining").EnumerateArray().Select(record => record.GetProperty("name").GetString()).ShouldBe(kept);
        foreach (var id in erased)
            (await TitleOfAsync(id)).ShouldBe("(erased)");
        foreach (var id in kept)
        {
            (await TitleOfAsync(id)).ShouldBe("Kept");
            foreach (var path in (string[])["/api/approvals/ID", "/api/approvals/ID/audit", "/approvals/ID", "/api/approvals/history"])
                (await ann.GetAsync(path.Replace("ID", id, StringComparison.Ordinal))).Text.ShouldNotContain("olga", customMessage: path);
            var page = await site.SendAsync(Auditor, HttpMethod.Get, $"/approvals/{id}");
            page.Text.ShouldNotContain("olga");
            page.Text.Contains("(erased ", StringComparison.Ordinal).ShouldBe(id == kept[1], "only the second request lists her");
            (await site.SendAsync(Auditor, HttpMethod.Get, $"/api/approvals/{id}/audit")).Text.ShouldContain("olga@example.com");
            await site.SendAsync(Rita, HttpMethod.Get, $"/api/approvals/{id}/receipt");
        }

        (await site.RowsAsync("history.csv")).SelectMany(row => row.Values).ShouldAllBe(cell => !cell.Contains("olga"));
        CountsOf((await site.PostAsync(Root, "/api/people/olga@example.com/erase", Reason)).Json).ShouldBe((0, 0));

        static (int, int) CountsOf(JsonElement erasure) =>
            (erasure.GetProperty("erased").GetInt32(), erasure.GetProperty("pseudonymized").GetInt32());
    }

    [Fact]
    public async Task Operator_cannot_erase_herself_with_a_key_that_she_created_or_owns()
    {
        var kay = TokenOf("kay", "operator", "requester");
        var run = await site.AskAsync(kay, new { title = "Deploy", approvers = (string[])["user:nobody"] });
        var created = await site.CreateKeyAsync(kay, "kays", "operator");
        var body = new { name = "owned", roles = (string[])["operator"], agent = new { owner = "user:kay@example.com" } };
        var owned = (await site.PostAsync(Root, "/api/keys", body)).Json.GetProperty("key").GetString()!;

        foreach (var key in new[] { created, await site.CreateKeyAsync(created, "indirect", "operator"), owned })
        {
            var erasure = await site.Site.CallAsync(key, HttpMethod.Post, "/api/people/kay@example.com/erase", Reason);
            var forced = await site.Site.CallAsync(
                key, HttpMethod.Post, $"/api/approvals/{run}/override", new { outcome = "approved", reason = "Now" });

            erasure.Text.ShouldContain("You cannot erase yourself");
            forced.Status.ShouldBe(403, forced.Text);
        }

        (await site.LogAsync("actor=kay@example.com")).ShouldBe(["key.created service:kays"]);
    }

    [Fact]
    public async Task Request_under_a_legal_hold_is_erased_when_the_hold_ends()
    {
        await using var held = await LocalSite.StartAsync("sqlite", ("Retention:Minimum", "30d"));
        var root = Tokens.Create("root@example.com", ["operator", "requester"], [], TimeSpan.FromDays(60));
        var created = await held.CallAsync(Rita, HttpMethod.Post, "/api/approvals", new { title = "Pay" });
        var request = $"/api/approvals/{created.Json.GetProperty("id")}";
        await held.CallAsync(Rita, HttpMethod.Post, request + "/cancel");
        var worker = held.Host.Services.GetServices<IHostedService>().OfType<HeldErasureWorker>().Single();

        var direct = await held.CallAsync(root, HttpMethod.Post, request + "/erase", Reason);
        var person = await held.CallAsync(root, HttpMethod.Post, "/api/people/rita@example.com/erase", Reason);
        await worker.EraseDueAsync(default);

        direct.Status.ShouldBe(403);
        direct.Text.ShouldContain("legal hold until");
        person.Json.GetProperty("held")[0].GetString().ShouldBe(request[^36..]);
        (await held.CallAsync(root, HttpMethod.Get, request)).Text.ShouldContain("rita@example.com");
        held.Host.AdvanceClock(TimeSpan.FromDays(31));
        await Eventually.Async(async () =>
        {
            await worker.EraseDueAsync(default);
            return 0L.Equals(await held.SqlAsync("SELECT count(*) FROM held_erasures"));
        });
        (await held.CallAsync(root, HttpMethod.Get, request)).Json.GetProperty("title").GetString().ShouldBe("(erased)");
        (await held.CallAsync(root, HttpMethod.Get, request + "/audit")).Text.ShouldNotContain("rita@example.com");
    }

    [Fact]
    public void Retention_period_below_the_legal_hold_prevents_startup() =>
        Support.Settings.Faults(("Retention:Minimum", "30d"), ("Retention:Approvals:Rejected", "7d"))
            .ShouldHaveSingleItem().ShouldContain("Retention:Minimum");

    private async Task<string?> TitleOfAsync(string id) =>
        (await site.SendAsync(Auditor, HttpMethod.Get, $"/api/approvals/{id}")).Json.GetProperty("title").GetString();
}
