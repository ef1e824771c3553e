using System.Text.Json;
using Approvals.Application.AdminLog;
using Approvals.Application.Deployments;
using Approvals.Domain.Principals;
using Approvals.Domain.Requests;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Microsoft.Extensions.DependencyInjection;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Most tests read after every step, because each read fills the cache that the next step must outdate.</summary>
public abstract class OverviewTests(DeploymentServers servers)
{
    /// <summary>Can read none of the requests.</summary>
    private static readonly User Outsider = User.Of("otto@company.com", ["requester"]);

    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task One_call_says_what_is_live_since_when_who_approved_it_and_what_is_only_in_staging()
    {
        await shop.DeployAsync(Staging, 1);
        var id = await shop.DeployAsync(Promoted, 1);
        await shop.DeployAsync(Staging, 2);

        var items = await ItemsAsync(Outsider);

        items.Select(item => item.GetProperty("environment").GetString()).ShouldBe(["staging", "production"]);
        var startedAt = (await servers.One.GetAsync(Root, $"/api/approvals/{id}")).Json.GetProperty("collectedAt").GetRawText();
        var run = $$"""
            {"approvalId":"{{id}}","commit":"{{Sources.IdOf(1)}}","subject":"Change 1","ref":"main","startedAt":{{startedAt}},
            "outcome":"succeeded","rollback":false,"approvedBy":["user:ann@company.com"],"cause":"votes","link":null,
            "uncommittedCount":null,"restoredAt":null}
            """;
        var expected = $$"""
            {"service":"{{shop.Service}}","environment":"production","instance":null,"live":{{run}},"latest":{{run}},"waiting":[],
            "frozen":false,"frozenExcept":[],"differsFrom":"staging"}
            """;
        JsonElement.DeepEquals(items[1], JsonElement.Parse(expected)).ShouldBeTrue(items[1].GetRawText());
        var page = await PageAsync(Outsider);
        page.ShouldContain("Differs from staging");
        page.ShouldContain("ann@company.com");
        page.IndexOf("Change 2", StringComparison.Ordinal).ShouldBeLessThan(page.IndexOf("Change 1", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Cell_follows_every_step_of_a_deployment_on_both_nodes()
    {
        await shop.DeployAsync(Production, 1);
        await ExpectAsync("live 1 succeeded");

        var superseded = await shop.AskAsync(Production, 2);
        await ExpectAsync("live 1 succeeded; 2 waits for user:ann@company.com");
        (await servers.One.PostAsync(Production, $"/api/approvals/{superseded.String("id")}/cancel")).Expect(200);
        var asked = await shop.AskAsync(Production, 3);
        await ExpectAsync("live 1 succeeded; 3 waits for user:ann@company.com");
        var id = await shop.ApproveAsync(asked);
        await ExpectAsync("live 1 succeeded; 3 waits for its start");
        (await shop.StartAsync(Production, id)).Expect(200);
        await ExpectAsync("live 1 succeeded; latest 3 running");
        (await shop.ReportAsync(Production, id, "failed")).Expect(200);
        await ExpectAsync("live 1 succeeded; latest 3 failed");

        var revoked = await shop.ApproveAsync(await shop.AskAsync(Emergency, 4));
        await ExpectAsync("live 1 succeeded; latest 3 failed; 4 waits for its start");
        (await servers.One.PostAsync(Root, $"/api/approvals/{revoked}/revoke", new { reason = "Wrong build" })).Expect(200);
        await ExpectAsync("live 1 succeeded; latest 3 failed");
        await shop.DeployAsync(Emergency, 1, rollback: true);
        await ExpectAsync("live 1 succeeded rollback");
    }

    [Fact]
    public async Task Run_without_a_result_is_never_shown_as_a_success()
    {
        var unpromised = await shop.ApproveAsync(await shop.AskAsync(Production, 1));
        (await shop.StartAsync(Production, unpromised, reportsResult: false)).Expect(200);
        await ExpectAsync("live 1 no-result");
        var dead = await shop.BeginAsync(Production, 2);
        (await servers.One.PostAsync(Root, $"/api/approvals/{dead}/release", new { running = dead, reason = "Runner lost" })).Expect(200);
        await ExpectAsync("live 1 no-result; latest 2 no-result");
        var page = await PageAsync(Outsider);
        page.Split("No result").Length.ShouldBe(3);
        page.ShouldNotContain("Succeeded");
        (await PageAsync(Outsider, "failed")).ShouldContain("Change 2");

        (await shop.ReportAsync(Production, unpromised, "failed")).Expect(200);
        await ExpectAsync("latest 2 no-result");
        (await shop.ReportAsync(Production, dead, "succeeded")).Expect(200);
        await ExpectAsync("live 2 succeeded");
    }

    [Fact]
    public async Task Erasure_removes_the_subject_and_keeps_the_cell_true()
    {
        List<string> ids = [await shop.DeployAsync(Production, 1, rollback: true)];
        for (var commit = 2; commit <= 12; commit++)
            ids.Add(await shop.DeployAsync(Production, commit, "failed"));
        await ExpectAsync("live 1 succeeded rollback; latest 12 failed");

        foreach (var id in ids)
        {
            (await servers.One.PostAsync(Root, $"/api/approvals/{id}/erase", new { reason = "Retention" })).Expect(200);
            await ExpectAsync("live 1 succeeded rollback; latest 12 failed");
            (await ItemsAsync(Outsider))[0].GetProperty("live").GetProperty("subject").GetString().ShouldBeNull();
        }

        (await RunsAsync(Outsider)).Count(run => run.GetProperty("outcome").GetString() == "failed").ShouldBe(11);
        (await PageAsync(Outsider)).ShouldNotContain("Change 1");
        (await ServicePageAsync(Root)).ShouldNotContain("Change 1");
        (await ItemsAsync(Staging)).ShouldBeEmpty();
        (await ItemsAsync(Production)).Count.ShouldBe(1);
    }

    [Fact]
    public async Task Erased_person_is_not_named_and_their_rollback_stays_one()
    {
        var erased = User.Of($"{shop.Service}@company.com", ["requester", "approver"]);
        var policy = new
        {
            environment = "night",
            requesters = new[] { $"user:{erased.Name}" },
            approvers = new[] { $"user:{erased.Name}" },
            allowSelfApproval = true,
        };
        (await servers.One.SendAsync(Root, HttpMethod.Put, $"/api/policies/{shop.Service}", policy)).Expect(201);
        var id = (await shop.AskAsync(erased, 1, rollback: true)).String("id");
        (await servers.One.PostAsync(erased, $"/api/approvals/{id}/approve")).Expect(200);
        (await shop.StartAsync(erased, id)).Expect(200);
        (await shop.ReportAsync(erased, id, "succeeded")).Expect(200);
        (await ItemsAsync(Outsider))[0].GetRawText().ShouldContain(erased.Name);

        (await servers.One.PostAsync(Root, $"/api/people/{erased.Name}/erase", new { reason = "Asked" })).Expect(200);

        await ExpectAsync("live 1 succeeded rollback");
        (await ItemsAsync(Outsider))[0].GetRawText().ShouldNotContain(erased.Name);
    }

    [Fact]
    public async Task People_with_a_role_read_everything_and_keys_read_what_they_can_deploy()
    {
        var other = new ServiceDeployments(servers, "cart");
        await shop.DeployAsync(Staging, 1);
        var id = await shop.DeployAsync(Production, 1);
        await other.DeployAsync(Emergency, 1);
        string[] all = ["cart production", "shop staging", "shop production"];

        foreach (var role in (string[])["requester", "approver", "auditor", "operator"])
            (await PlacesAsync(User.Of($"{role}@company.com", [role]))).ShouldBe(all);
        (await PlacesAsync(Staging)).ShouldBe(["shop staging"]);
        (await PlacesAsync(Production)).ShouldBe(["shop production"]);
        (await PlacesAsync(Emergency)).ShouldBe(["cart production", "shop production"]);
        (await PlacesAsync(Plain)).ShouldBeEmpty();
        (await RunsAsync(Staging)).Select(run => run.GetProperty("cause").GetString()).ShouldBe(["auto"]);
        (await RunsAsync(Plain)).ShouldBeEmpty();
        (await servers.One.GetAsync(Plain, $"/deployments?service={shop.Service}")).Expect(404);
        foreach (var path in (string[])["/api/deployments", $"/api/deployments/runs?service={shop.Service}", "/deployments"])
            (await servers.One.GetAsync(User.Of("nobody@company.com", []), path)).Expect(403);
        (await servers.One.GetAsync(Outsider, $"/api/approvals/{id}")).Expect(404);

        async Task<IEnumerable<string>> PlacesAsync(User reader) =>
            from item in await ItemsAsync(reader, "limit=200")
            let service = item.GetProperty("service").GetString()
            where service == shop.Service || service == other.Service
            select $"{service[..4]} {item.GetProperty("environment").GetString()}";
    }

    [Fact]
    public async Task Service_page_has_the_figures_and_shows_what_shipped_only_to_readers_of_the_request()
    {
        await shop.DeployAsync(Production, 1);
        await shop.DeployAsync(Production, 2, "failed");
        var id = await shop.DeployAsync(Production, 4);

        var ofReader = await ServicePageAsync(Ann);
        var ofOutsider = await ServicePageAsync(Outsider);

        foreach (var page in (string[])[ofReader, ofOutsider])
            page.ShouldContain("1 of the last 3 runs failed. Median time to approval: ");
        ofReader.ShouldContain("Change 3");
        ofReader.ShouldContain($"/approvals/{id}");
        ofOutsider.ShouldContain("Change 4");
        ofOutsider.ShouldNotContain("Change 3");
        ofOutsider.ShouldNotContain("/approvals/" + id);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Requests_of_one_run_count_once_and_only_50_runs_are_listed()
    {
        for (var commit = 1; commit <= 50; commit++)
            await shop.DeployAsync(Staging, commit, instance: commit % 2 == 0 ? "eu" : "us");
        List<string> ids = [];
        for (var step = 0; step < 2; step++)
        {
            ids.Add((await shop.AskAsync(Staging, 51, "eu")).String("id"));
            (await shop.StartAsync(Staging, ids[^1], run: shop.Service)).Expect(200);
        }

        (await shop.ReportAsync(Staging, ids[0], "failed")).Expect(200);
        (await shop.ReportAsync(Staging, ids[1], "succeeded")).Expect(200);

        var expected = Enumerable.Range(2, 49).Reverse().Select(commit => $"{commit} succeeded").Prepend("51 failed");
        (await RunsAsync(Outsider)).Select(Describe).ShouldBe(expected);
    }

    [Fact]
    public async Task Instances_collapse_only_while_they_agree_and_pages_list_each_once()
    {
        foreach (var instance in (string[])["us", "eu"])
        {
            await shop.DeployAsync(Staging, 1, instance: instance);
            await shop.DeployAsync(Production, 1, instance: instance);
        }

        (await PageAsync(Outsider)).Split("eu, us").Length.ShouldBe(3);
        await shop.DeployAsync(Production, 2, "failed", "eu");
        (await PageAsync(Outsider)).Split("eu, us").Length.ShouldBe(2);

        List<string> seen = [];
        for (var cursor = ""; cursor is not null;)
        {
            var page = (await servers.One.GetAsync(Outsider, $"/api/deployments?service={shop.Service}&limit=1&cursor={cursor}")).Json;
            var item = page.GetProperty("items").EnumerateArray().Single();
            seen.Add($"{item.GetProperty("environment")} {item.GetProperty("instance")}");
            cursor = page.GetProperty("nextCursor").GetString();
        }

        seen.ShouldBe(["staging eu", "staging us", "production eu", "production us"]);
        (await ItemsAsync(Outsider, $"service={shop.Service}&environment=production")).Count.ShouldBe(2);
    }

    [Fact]
    public async Task Freeze_marks_only_the_cells_that_it_covers()
    {
        await shop.DeployAsync(Staging, 1);
        await shop.DeployAsync(Production, 1);
        string[] environments = ["production"];
        string[] services = [shop.Service];

        var freeze = (await servers.One.PostAsync(Root, "/api/freezes", new { reason = "Incident", environments, services })).Expect(201);

        (await ItemsAsync(Outsider)).Select(item => item.GetProperty("frozen").GetBoolean()).ShouldBe([false, true]);
        (await servers.One.SendAsync(Root, HttpMethod.Delete, $"/api/freezes/{freeze.String("id")}")).Expect(204);
        (await ItemsAsync(Outsider)).ShouldAllBe(item => !item.GetProperty("frozen").GetBoolean());
    }

    [Fact]
    public async Task Freeze_of_one_policy_names_those_that_can_still_deploy()
    {
        await shop.DeployAsync(Production, 1);
        var freeze = new { reason = "Incident", policies = (string[])["emergency"], services = new[] { shop.Service } };

        (await servers.One.PostAsync(Root, "/api/freezes", freeze)).Expect(201);

        (await PageAsync(Outsider)).ShouldContain("except under production, promoted");
    }

    [Fact]
    public async Task Cell_marks_uncommitted_files_and_a_waiting_request_that_goes_back()
    {
        var checkout = new { commit = Sources.IdOf(2), uncommitted = (string[])["app.py"], uncommittedCount = 1, exempt = (string[])[] };
        var body = new { service = shop.Service, source = Sources.At(2), context = new { checkout } };
        var id = await shop.ApproveAsync((await shop.SendAsync(Production, body)).Expect(201));
        (await shop.StartAsync(Production, id)).Expect(200);
        (await shop.ReportAsync(Production, id, "succeeded")).Expect(200);
        await shop.AskAsync(Production, 1);

        foreach (var page in (string[])[await PageAsync(Outsider), await ServicePageAsync(Outsider)])
        {
            page.ShouldContain("1 uncommitted file");
            page.ShouldContain("Goes back");
        }
    }

    [Fact]
    public async Task Hidden_instance_returns_with_its_next_request_or_run_and_keeps_its_order()
    {
        await shop.DeployAsync(Production, 1);
        await HideAsync();
        (await ItemsAsync(Outsider)).ShouldBeEmpty();
        (await PageAsync(Outsider)).ShouldNotContain("Change 1");
        (await PageAsync(Outsider, "hidden")).ShouldContain("Change 1");
        (await shop.BaselineAsync(Production)).ShouldBe([Sources.IdOf(1)]);

        var id = await shop.ApproveAsync(await shop.AskAsync(Production, 2));
        await ExpectAsync("live 1 succeeded; 2 waits for its start");
        await HideAsync();
        (await ItemsAsync(Outsider)).ShouldBeEmpty();
        (await shop.StartAsync(Production, id)).Expect(200);
        await ExpectAsync("live 1 succeeded; latest 2 running");

        Task HideAsync() => servers.One.Services.GetRequiredService<IDeploymentStore>().SetHiddenAsync(
            [new Deployment(shop.Service, "production", null, null)], isHidden: true, new AdminCall(Principal.User(Root.Name)), default);
    }

    [Theory]
    [InlineData("differences", "Staging")]
    [InlineData("waiting", "Waiting")]
    [InlineData("failed", "Failed")]
    public async Task Tab_lists_a_service_only_while_it_applies(string tab, string step)
    {
        await shop.DeployAsync(Staging, 1);
        await shop.DeployAsync(Production, 1);
        (await PageAsync(Outsider, tab)).ShouldNotContain("Change 1");

        await (step switch
        {
            "Staging" => shop.DeployAsync(Staging, 2),
            "Failed" => shop.DeployAsync(Production, 2, "failed"),
            _ => (Task)shop.AskAsync(Production, 2),
        });

        (await PageAsync(Outsider, tab)).ShouldContain("Change 1");
    }

    [Fact]
    public async Task Service_whose_only_request_was_rejected_has_no_row()
    {
        (await shop.AskAsync(Promoted, 1)).String("status").ShouldBe("rejected");

        (await ItemsAsync(Root)).ShouldBeEmpty();
    }

    [Fact]
    public async Task Subject_stays_text_and_its_credential_is_masked()
    {
        const string Token = "ghp_" + "aB3dE6gH9jK2mN5pQ8sT1vW4yZ7bC0eF3hJ6";
        var body = new { service = shop.Service, source = Sources.At(1, subject: $"<b>Use</b> {Token}") };
        (await shop.SendAsync(Production, body)).Expect(201);

        var page = await PageAsync(Outsider);

        page.ShouldContain("&lt;b&gt;Use");
        page.ShouldNotContain(Token);
        (await ItemsAsync(Outsider))[0].GetRawText().ShouldNotContain(Token);
    }

    [Theory]
    [InlineData("/api/deployments?cursor=abc")]
    [InlineData("/api/deployments?limit=0")]
    [InlineData("/api/deployments?service=a%00")]
    [InlineData("/api/deployments/runs")]
    public async Task Invalid_query_is_refused(string path) =>
        (await servers.One.GetAsync(Root, path)).ExpectProblem(400, "invalid-request");

    private static int NumberOf(JsonElement item) => Convert.ToInt32(item.GetProperty("commit").GetString()![..2], 16) - 0xc0;

    private static string Describe(JsonElement run) =>
        $"{NumberOf(run)} {run.GetProperty("outcome")}{(run.GetProperty("rollback").GetBoolean() ? " rollback" : "")}";

    private static IEnumerable<string> PartsOf(JsonElement item)
    {
        var live = item.GetProperty("live");
        var latest = item.GetProperty("latest");
        if (live.ValueKind != JsonValueKind.Null)
            yield return $"live {Describe(live)}";
        if (!JsonElement.DeepEquals(live, latest))
            yield return $"latest {Describe(latest)}";
        foreach (var waiting in item.GetProperty("waiting").EnumerateArray())
        {
            var needsVotes = waiting.GetProperty("needsVotes").GetBoolean();
            yield return $"{NumberOf(waiting)} waits for {(needsVotes ? waiting.GetProperty("waitingOn")[0].GetString() : "its start")}";
        }
    }

    private async Task ExpectAsync(string expected)
    {
        foreach (var node in (Service[])[servers.One, servers.Two])
        {
            var list = (await node.GetAsync(Outsider, $"/api/deployments?service={shop.Service}")).Expect(200);
            string.Join("; ", PartsOf(list.Json.GetProperty("items").EnumerateArray().Single())).ShouldBe(expected);
        }
    }

    private async Task<List<JsonElement>> ItemsAsync(User reader, string? query = null)
    {
        var list = (await servers.Two.GetAsync(reader, $"/api/deployments?{query ?? $"service={shop.Service}"}")).Expect(200);
        return [.. list.Json.GetProperty("items").EnumerateArray()];
    }

    private async Task<List<JsonElement>> RunsAsync(User reader)
    {
        var list = (await servers.Two.GetAsync(reader, $"/api/deployments/runs?service={shop.Service}")).Expect(200);
        return [.. list.Json.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("run"))];
    }

    private async Task<string> PageAsync(User reader, string tab = "all") =>
        (await servers.Two.GetAsync(reader, $"/deployments?q={shop.Service}&show={tab}")).Expect(200).Text;

    private async Task<string> ServicePageAsync(User reader) =>
        (await servers.Two.GetAsync(reader, $"/deployments?service={shop.Service}")).Expect(200).Text;

    [Collection(WithPostgresDeployments.Name)]
    [Trait("Tier", "CI")]
    public sealed class OnPostgres(DeploymentServers.OnPostgres servers) : OverviewTests(servers);

    [Collection(WithSqliteDeployments.Name)]
    public sealed class OnSqlite(DeploymentServers.OnSqlite servers) : OverviewTests(servers);
}
