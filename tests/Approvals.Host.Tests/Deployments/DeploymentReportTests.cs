using System.IO.Compression;
using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Operations;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Deployments in lists, statistics, exports and metrics.</summary>
[Collection(TelemetryCollection.Name)]
[Trait("Tier", "CI")]
public abstract class DeploymentReportTests(DeploymentServers servers)
{
    private const string Columns = "service,environment,concurrency,repository,commit,subject,link,reasonCode";

    private readonly ServiceDeployments shop = new(servers);

    private string OfShop => $"service={shop.Service}";

    [Fact]
    public async Task Lists_select_by_service_environment_and_result()
    {
        var staged = await shop.DeployAsync(Staging, 1);
        var failed = await shop.DeployAsync(Production, 1, "failed");
        var running = await shop.BeginAsync(Production, 2);
        var pending = (await shop.AskAsync(Production, 3)).String("id");
        var other = new ServiceDeployments(servers);
        var otherFailure = await other.DeployAsync(Staging, 1, "failed");
        await other.AskAsync(Production, 1);

        (await IdsAsync($"history?{OfShop}")).ShouldBe([running, failed, staged]);
        (await IdsAsync($"history?{OfShop}&environment=production")).ShouldBe([running, failed]);
        (await IdsAsync($"history?{OfShop}&result=succeeded")).ShouldBe([staged]);
        (await IdsAsync($"history?{OfShop}&result=failed")).ShouldBe([failed]);
        (await IdsAsync($"history?{OfShop}&result=none")).ShouldBe([running]);
        (await IdsAsync("history?environment=staging&result=failed&limit=1")).ShouldBe([otherFailure]);
        (await IdsAsync($"pending?{OfShop}&environment=production")).ShouldBe([pending]);
        (await IdsAsync($"pending?{OfShop}&environment=staging")).ShouldBeEmpty();
        (await IdsAsync($"history?{OfShop}", Staging)).ShouldBe([staged], "a filter shows nothing that the caller cannot read");
        var inbox = await PageAsync($"/?tab=all&{OfShop}");
        inbox.ShouldContain(pending);
        inbox.ShouldNotContain(other.Service);
    }

    [Fact]
    public async Task Unknown_result_and_the_cursor_of_another_filter_are_refused()
    {
        await shop.DeployAsync(Staging, 1);
        await shop.DeployAsync(Staging, 2);
        var cursor = (await GetAsync($"/api/approvals/history?{OfShop}&limit=1")).String("nextCursor");

        (await IdsAsync($"history?{OfShop}&cursor={cursor}")).ShouldHaveSingleItem();
        (await servers.Two.GetAsync(Root, $"/api/approvals/history?service=billing&cursor={cursor}")).Expect(400);
        (await servers.Two.GetAsync(Root, "/api/approvals/history?result=broken")).Expect(400).Text.ShouldContain("succeeded");
    }

    [Fact]
    public async Task Failures_of_automatic_deployments_are_in_the_filter_the_figures_and_the_metric()
    {
        // The servers of all tests share the process's meters, so the environment has a name that no other test uses.
        var deployer = await AddDeployerAsync(environment: shop.Service);
        List<string> failures = [];
        for (var commit = 1; commit <= 40; commit++)
        {
            var fails = commit % 20 == 0;
            var id = await shop.DeployAsync(deployer, commit, fails ? "failed" : "succeeded");
            if (fails)
                failures.Insert(0, id);
        }

        (await IdsAsync($"history?{OfShop}&result=failed")).ShouldBe(failures);
        (await FiguresAsync(OfShop)).ShouldBe([$"{shop.Service}: 40 runs, 2 failed, 0 rollbacks"]);
        await Eventually.Async(async () => await CountedAsync("failed") == "2" && await CountedAsync("succeeded") == "38");

        async Task<string> CountedAsync(string outcome)
        {
            var series = $$"""^approvals_results_total\{.*environment="{{shop.Service}}",outcome="{{outcome}}".*\} (\d+)""";
            return Regex.Match(await PageAsync("/metrics"), series, RegexOptions.Multiline, TimeSpan.FromSeconds(10)).Groups[1].Value;
        }
    }

    [Fact]
    public async Task Pages_do_not_hide_the_failure_of_an_automatic_deployment()
    {
        var failed = await shop.DeployAsync(Staging, 1, "failed");

        foreach (var filter in new[] { OfShop, "environment=staging", "result=failed" })
            (await PageAsync($"/history?{filter}")).ShouldContain(failed, customMessage: filter);
        (await PageAsync("/history")).ShouldNotContain(failed);
        (await PageAsync($"/history?{OfShop}&automatic=false")).ShouldNotContain(failed);
        var download = $"/history.csv?{OfShop}&environment=staging&result=failed";
        (await PageAsync($"/history?{OfShop}&environment=staging&result=failed")).ShouldContain($"href=\"{download}\"");
        (await PageAsync(download)).ShouldContain(failed);

        var failuresLink = $"{OfShop}&environment=staging&result=failed\">1</a>";
        (await PageAsync("/statistics")).ShouldContain(failuresLink);
        var ofShop = await PageAsync($"/statistics?{OfShop}");
        ofShop.ShouldContain(failuresLink);
        ofShop.ShouldContain("Automatic approvals are included.");
        (await PageAsync("/statistics?automatic=false")).ShouldNotContain(shop.Service);
        (await FiguresAsync($"{OfShop}&automatic=false")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Requests_of_one_run_count_once_and_only_started_requests_count()
    {
        var migration = (await shop.AskAsync(Staging, 1)).String("id");
        (await shop.StartAsync(Staging, migration, run: shop.Service)).Expect(200);
        var rollout = (await shop.AskAsync(Staging, 1)).String("id");
        (await shop.StartAsync(Staging, rollout, run: shop.Service)).Expect(200);
        (await shop.ReportAsync(Staging, migration, "failed")).Expect(200);
        (await shop.ReportAsync(Staging, rollout, "succeeded")).Expect(200);
        (await shop.StartAsync(Staging, (await shop.AskAsync(Staging, 2)).String("id"), reportsResult: false)).Expect(200);
        await shop.AskAsync(Staging, 3);
        await shop.DeployAsync(Production, 2, instance: "eu");
        await shop.DeployAsync(Production, 2, instance: "us");
        await shop.DeployAsync(Production, 1, instance: "eu", rollback: true);
        await shop.AskAsync(Production, 3);

        (await FiguresAsync(OfShop)).ShouldBe(["staging: 2 runs, 1 failed, 0 rollbacks", "production: 3 runs, 0 failed, 1 rollbacks"]);
        var production = (await GetAsync($"/api/approvals/statistics?{OfShop}&environment=production")).Json;
        production.GetProperty("total").GetInt32().ShouldBe(4);
        production.GetProperty("perDeployment")[0].GetProperty("timeToDecisionMs").GetRawText()
            .ShouldBe(production.GetProperty("timeToDecisionMs").GetRawText());
        (await FiguresAsync($"{OfShop}&policy=staging")).ShouldHaveSingleItem();
        (await FiguresAsync($"{OfShop}&to=2020-01-01")).ShouldBeEmpty();
    }

    [Fact]
    public async Task Retry_replaces_the_failure_of_its_request()
    {
        var id = await shop.DeployAsync(Staging, 1, "failed");

        (await shop.StartAsync(Staging, id)).Expect(200);
        (await IdsAsync($"history?{OfShop}&result=none")).ShouldBe([id]);
        (await shop.ReportAsync(Staging, id, "succeeded")).Expect(200);

        (await IdsAsync($"history?{OfShop}&result=failed")).ShouldBeEmpty();
        (await FiguresAsync(OfShop)).ShouldBe(["staging: 1 runs, 0 failed, 0 rollbacks"]);
    }

    [Fact]
    public async Task Filters_figures_and_exports_hold_after_an_erasure()
    {
        var id = await shop.DeployAsync(Production, 1, "failed", "eu", rollback: true);

        (await servers.One.PostAsync(Root, $"/api/approvals/{id}/erase", new { reason = "Retention" })).Expect(200);

        (await IdsAsync($"history?{OfShop}&environment=production&result=failed")).ShouldBe([id]);
        (await FiguresAsync(OfShop)).ShouldBe(["production: 1 runs, 1 failed, 1 rollbacks"]);
        var row = CsvRows.Parse(await PageAsync($"/history.csv?{OfShop}")).ShouldHaveSingleItem();
        CellsOf(row, $"{Columns},result").ShouldBe([shop.Service, "production", "eu", "", Sources.IdOf(1), "", "", "", "failed"]);
    }

    [Fact]
    public async Task Figures_hold_after_the_erasure_of_the_person_who_deployed()
    {
        var person = await AddDeployerAsync("staging");
        await shop.DeployAsync(person, 1, "failed", rollback: true);

        (await servers.One.PostAsync(Root, $"/api/people/user:{person.Name}/erase", new { reason = "Left" })).Expect(200);

        (await GetAsync($"/api/approvals/history?{OfShop}&result=failed")).Text.ShouldContain("user:(erased)");
        (await FiguresAsync(OfShop)).ShouldBe(["staging: 1 runs, 1 failed, 1 rollbacks"]);
    }

    [Fact]
    public async Task Every_export_says_what_was_deployed_where_and_how_it_ended()
    {
        const string Link = "https://ci.example.com/runs/7";
        var token = "ghp_" + new string('a', 36);
        var deployed = await AskAsync("eu", $"=Rotate {token}");
        await shop.ApproveAsync(await GetAsync($"/api/approvals/{deployed}"));
        (await shop.StartAsync(Production, deployed)).Expect(200);
        (await shop.ReportAsync(Production, deployed, "failed")).Expect(200);
        var withdrawn = await AskAsync("us");
        (await servers.One.SendAsync(
            Production, HttpMethod.Post, $"/api/approvals/{withdrawn}/cancel", new { reason = "The job has ended." },
            ("Approval-Reason-Code", "withdrawn"))).Expect(200);
        var revoked = await AskAsync("asia");
        (await servers.One.PostAsync(Root, $"/api/approvals/{revoked}/override", new { outcome = "approved", reason = "Outage" }))
            .Expect(200);
        (await servers.One.PostAsync(Root, $"/api/approvals/{revoked}/revoke", new { reason = "Resolved" })).Expect(200);
        var pending = await AskAsync("africa");

        var history = await PageAsync($"/history.csv?{OfShop}&environment=production");
        history.ShouldContain($",onBehalfOf,{Columns}\r\n");
        await using var evidence = await ExportEvidenceAsync();
        foreach (var csv in new[] { history, await ReadAsync(evidence, "history.csv") })
        {
            var row = RowOf(csv, deployed);
            CellsOf(row, "service,environment,concurrency,repository,commit,link,result")
                .ShouldBe([shop.Service, "production", "eu", Sources.Shop, Sources.IdOf(2), Link, "failed"]);
            row["subject"].ShouldStartWith("'=Rotate ");
            row["subject"].ShouldNotContain(token);
            CellsOf(RowOf(csv, withdrawn), Columns).ShouldBe(Expected("us", "withdrawn"));
        }

        CellsOf(RowOf(await ReadAsync(evidence, "revocations.csv"), revoked), Columns).ShouldBe(Expected("asia"));
        CellsOf(RowOf(await ReadAsync(evidence, "exceptions.csv"), revoked), Columns).ShouldBe(Expected("asia"));
        CellsOf(RowOf(await ReadAsync(evidence, "pending.csv"), pending), Columns).ShouldBe(Expected("africa"));

        async Task<string> AskAsync(string concurrency, string? subject = null)
        {
            var source = Sources.At(2, subject: subject);
            var body = new { title = "./deploy.sh", service = shop.Service, concurrency, link = Link, source };
            return (await shop.SendAsync(Production, body)).Expect(201).String("id");
        }

        string[] Expected(string instance, string reasonCode = "") =>
            [shop.Service, "production", instance, Sources.Shop, Sources.IdOf(2), "Change 2", Link, reasonCode];
    }

    private static Dictionary<string, string> RowOf(string csv, string id) => CsvRows.Parse(csv).First(row => row["id"] == id);

    private static string[] CellsOf(Dictionary<string, string> row, string columns) => [.. columns.Split(',').Select(name => row[name])];

    private static async Task<string> ReadAsync(ZipArchive archive, string file)
    {
        using var text = new StreamReader(await archive.GetEntry(file)!.OpenAsync());
        return await text.ReadToEndAsync();
    }

    private async Task<ZipArchive> ExportEvidenceAsync()
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, "/api/audit/export");
        request.Headers.Authorization = new("Bearer", Root.Token);
        using var response = await servers.One.Client.SendAsync(request);
        return new ZipArchive(new MemoryStream(await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync()));
    }

    private async Task<Reply> GetAsync(string path, User? reader = null) => (await servers.Two.GetAsync(reader ?? Root, path)).Expect(200);

    private async Task<string> PageAsync(string path) => WebUtility.HtmlDecode((await GetAsync(path)).Text);

    private async Task<List<string>> IdsAsync(string list, User? reader = null)
    {
        var page = await GetAsync($"/api/approvals/{list}", reader);
        return [.. page.Json.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").GetString()!)];
    }

    private async Task<List<string>> FiguresAsync(string query)
    {
        var rows = (await GetAsync($"/api/approvals/statistics?{query}")).Json.GetProperty("perDeployment");
        return [.. rows.EnumerateArray().Select(Describe)];

        static string Describe(JsonElement row) => $"{row.GetProperty("environment")}: {row.GetProperty("runs")} runs, "
            + $"{row.GetProperty("failed")} failed, {row.GetProperty("rollbacks")} rollbacks";
    }

    /// <summary>Binds a new person to a new policy that approves automatically.</summary>
    private async Task<User> AddDeployerAsync(string environment)
    {
        var person = User.Of($"{shop.Service}@company.com", ["requester"]);
        var policy = new { environment, autoApprove = true, requesters = new[] { $"user:{person.Name}" } };
        (await servers.One.SendAsync(Root, HttpMethod.Put, $"/api/policies/{shop.Service}", policy)).Expect(201);
        return person;
    }

    public sealed class OnPostgres(DeploymentServers.OnPostgres servers)
        : DeploymentReportTests(servers), IClassFixture<DeploymentServers.OnPostgres>;

    public sealed class OnSqlite(DeploymentServers.OnSqlite servers)
        : DeploymentReportTests(servers), IClassFixture<DeploymentServers.OnSqlite>;
}
