using System.Text.Json;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>Freezes and schedules that name environments and services.</summary>
public abstract class DeploymentFreezeTests(DeploymentServers servers) : IAsyncLifetime
{
    private static readonly string[] InProduction = ["production"];

    private readonly ServiceDeployments shop = new(servers);
    private readonly ServiceDeployments other = new(servers);
    private readonly List<string> toDelete = [];
    private readonly object span = TestFreezes.SpanAround(TimeProvider.System.GetUtcNow());

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var path in toDelete)
            (await servers.One.SendAsync(Root, HttpMethod.Delete, path)).Expect(204);
    }

    [Fact]
    public async Task Freeze_of_one_service_holds_it_under_every_policy_but_the_excepted_one()
    {
        var earlier = await shop.ApproveAsync(await shop.AskAsync(Production, 1, instance: "eu"));
        var freeze = await FreezeAsync(new { reason = "Outage", services = new[] { shop.Service }, except = (string[])["emergency"] });

        (await shop.StartAsync(Production, earlier)).Expect(408).String("code").ShouldBe("frozen");
        IsHeld(await shop.AskAsync(Production, 2)).ShouldBeTrue();
        IsHeld(await shop.AskAsync(Staging, 2)).ShouldBeTrue();
        IsHeld(await AskWithoutServiceAsync(Production)).ShouldBeFalse();
        await other.DeployAsync(Production, 2);
        await shop.DeployAsync(Emergency, 3);

        (await servers.One.SendAsync(Root, HttpMethod.Delete, PathOf(freeze))).Expect(204);
        (await shop.StartAsync(Production, earlier)).Expect(200);
    }

    [Fact]
    public async Task Freeze_of_an_environment_also_holds_a_request_without_a_service()
    {
        await FreezeAsync(new { reason = "Outage", environments = InProduction });

        IsHeld(await shop.AskAsync(Emergency, 1)).ShouldBeTrue();
        IsHeld(await AskWithoutServiceAsync(Production)).ShouldBeTrue();
        IsHeld(await AskWithoutServiceAsync(Plain)).ShouldBeFalse();
        await shop.DeployAsync(Staging, 1);
    }

    [Fact]
    public async Task Schedule_passes_its_scope_to_its_freezes_and_differs_from_one_for_another_service()
    {
        var schedule = (await ScheduleAsync(shop.Service + "*")).Expect(201);

        IsHeld(await shop.AskAsync(Production, 1)).ShouldBeTrue();
        IsHeld(await shop.AskAsync(Staging, 1)).ShouldBeFalse();
        IsHeld(await other.AskAsync(Production, 1)).ShouldBeFalse();
        TextsOf(schedule.Json.GetProperty("next"), "environments").ShouldBe(InProduction);
        TextsOf(schedule.Json, "warnings").ShouldContain(warning => warning.Contains(shop.Service, StringComparison.Ordinal));
        var repeated = (await ScheduleAsync(shop.Service + "*")).Expect(200);
        TextsOf(repeated.Json, "services").ShouldBe([shop.Service + "*"]);
        TextsOf(repeated.Json, "warnings").ShouldNotContain(warning => warning.Contains(shop.Service, StringComparison.Ordinal));
        (await ScheduleAsync(other.Service)).Expect(201);
    }

    [Fact]
    public async Task Hotfix_is_not_said_to_be_undone_by_another_service()
    {
        var failed = await other.DeployAsync(Production, 1, "failed");
        var failedInstance = await other.DeployAsync(Production, 1, "failed", instance: "eu");
        var older = await shop.ApproveAsync(await shop.AskAsync(Production, 1, instance: "eu"));
        var releases = PathOf(await FreezeAsync(new { reason = "Outage", environments = InProduction })) + "/releases";
        var hotfix = await shop.ApproveAsync(await shop.AskAsync(Production, 2, instance: "eu"));

        (await servers.One.GetAsync(Root, $"{releases}?olderThan={hotfix}")).Expect(200).Json.GetProperty("total").GetInt32().ShouldBe(0);
        (await servers.One.PostAsync(Root, $"/api/approvals/{hotfix}/exempt", new { reason = "Fixes it." })).Expect(200);

        var lift = (await servers.One.GetAsync(Root, releases)).Expect(200).Json;
        var ids = lift.GetProperty("items").EnumerateArray().Select(item => item.GetProperty("id").GetString()).ToList();
        ids.ShouldContain(failed);
        ids.ShouldContain(failedInstance);
        var warned = ids.Where((_, index) => lift.GetProperty("notices")[index].GetRawText().Contains("undo", StringComparison.Ordinal));
        warned.ShouldBe([older]);
    }

    [Fact]
    public async Task Misspelled_environment_is_refused_and_a_scope_that_matches_nothing_gets_a_warning()
    {
        await shop.AskAsync(Production, 1);
        await other.AskAsync(Staging, 1);

        var refused = await servers.One.PostAsync(Root, "/api/freezes", new { reason = "Outage", environments = (string[])["prod"] });
        refused.Expect(400).Json.GetProperty("errors").EnumerateObject().ShouldHaveSingleItem().Name.ShouldBe("environments");
        string[] services = [shop.Service, shop.Service[..^1] + "*", other.Service];
        var partly = await FreezeAsync(new { reason = "Outage", environments = InProduction, services });
        TextsOf(partly.Json, "warnings").ShouldBe([$"No request has named the service {other.Service} in production. Check the spelling."]);
        var disjoint = await FreezeAsync(new { reason = "Outage", environments = InProduction, policies = (string[])["staging"] });
        TextsOf(disjoint.Json, "warnings").ShouldHaveSingleItem().ShouldEndWith("covers no new request.");
    }

    private static bool IsHeld(Reply request) => request.Json.GetProperty("hold").ValueKind != JsonValueKind.Null;

    private static string PathOf(Reply freeze) => $"/api/freezes/{freeze.String("id")}";

    private static string[] TextsOf(JsonElement value, string field) => value.GetProperty(field).Deserialize<string[]>()!;

    private async Task<Reply> AskWithoutServiceAsync(User key) => (await shop.SendAsync(key, new { title = "Migrate" })).Expect(201);

    private async Task<Reply> FreezeAsync(object body)
    {
        var freeze = (await servers.One.PostAsync(Root, "/api/freezes", body)).Expect(201);
        toDelete.Add(PathOf(freeze));
        return freeze;
    }

    private async Task<Reply> ScheduleAsync(string service)
    {
        object[] weekly = [span];
        var body = new { reason = "Weekend", environments = InProduction, services = new[] { service }, timeZone = "UTC", weekly };
        var schedule = await servers.One.PostAsync(Root, "/api/freeze-schedules", body);
        toDelete.Add($"/api/freeze-schedules/{schedule.String("id")}");
        return schedule;
    }

    [Trait("Tier", "CI")]
    public sealed class OnPostgres(DeploymentServers.OnPostgres servers)
        : DeploymentFreezeTests(servers), IClassFixture<DeploymentServers.OnPostgres>;

    public sealed class OnSqlite(DeploymentServers.OnSqlite servers)
        : DeploymentFreezeTests(servers), IClassFixture<DeploymentServers.OnSqlite>;
}
