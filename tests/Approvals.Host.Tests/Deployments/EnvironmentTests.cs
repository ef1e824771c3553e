using System.Buffers.Text;
using System.Text.Json;
using Approvals.Host.Tests.Support;
using static Approvals.Host.Tests.Deployments.DeploymentServers;

namespace Approvals.Host.Tests.Deployments;

/// <summary>The environment of the policy and the service of the request are one group.</summary>
[Collection(WithPostgresDeployments.Name)]
public sealed class EnvironmentTests(DeploymentServers.OnPostgres servers)
{
    private readonly ServiceDeployments shop = new(servers);

    [Fact]
    public async Task Rollback_under_an_emergency_policy_waits_for_the_running_deployment()
    {
        await shop.DeployAsync(Production, 1);
        var slow = await shop.BeginAsync(Production, 2);
        var rollback = await shop.ApproveAsync(await shop.AskAsync(Emergency, 1, rollback: true));

        (await shop.StartAsync(Emergency, rollback)).Expect(408).String("running").ShouldBe(slow);
        (await shop.ReportAsync(Production, slow, "succeeded")).Expect(200);
        (await shop.StartAsync(Emergency, rollback)).Expect(200).String("title").ShouldBe($"Roll back {shop.Service} in production");
        (await shop.ReportAsync(Emergency, rollback, "succeeded")).Expect(200);

        (await shop.BaselineAsync(Production)).ShouldBe([Sources.IdOf(1)]);
    }

    [Fact]
    public async Task Older_approval_of_another_policy_cannot_start_after_a_newer_one()
    {
        var older = await shop.ApproveAsync(await shop.AskAsync(Production, 1));
        await shop.DeployAsync(Emergency, 2);

        (await shop.StartAsync(Production, older)).Expect(409).String("code").ShouldBe("superseded");
    }

    [Fact]
    public async Task Other_services_instances_and_environments_do_not_wait()
    {
        await shop.BeginAsync(Production, 1);

        await new ServiceDeployments(servers).DeployAsync(Production, 1);
        await shop.DeployAsync(Production, 1, instance: "eu");
        await shop.DeployAsync(Staging, 1);
    }

    [Fact]
    public async Task Concurrency_alone_names_the_service_and_replaces_its_pending_request()
    {
        var named = await shop.AskAsync(Production, 1);
        named.String("title").ShouldBe($"Deploy {shop.Service} to production");

        var derived = (await shop.SendAsync(Production, new { title = "Deploy", concurrency = $"{shop.Service}-production" })).Expect(201);

        derived.Json.GetProperty("deployment").GetRawText()
            .ShouldBe($$"""{"service":"{{shop.Service}}","environment":"production","instance":null,"commit":null}""");
        derived.String("concurrency").ShouldBe($"{shop.Service}-production");
        var decided = (await servers.Two.GetAsync(Ann, $"/api/approvals/{named.String("id")}/decision?wait=30")).Expect(200);
        decided.Json.GetProperty("decision").GetProperty("supersededBy").GetString().ShouldBe(derived.String("id"));
    }

    [Fact]
    public async Task Staging_key_cannot_hold_supersede_or_report_anything_in_production()
    {
        var running = await shop.BeginAsync(Production, 1);
        var waiting = (await shop.AskAsync(Production, 2)).String("id");

        (await shop.SendAsync(Staging, new { policy = "production", service = shop.Service })).Expect(403);
        (await servers.One.GetAsync(Staging, $"/api/baseline?policy=production&service={shop.Service}")).Expect(403);
        (await shop.StartAsync(Staging, running)).Expect(404);
        (await shop.ReportAsync(Staging, running, "failed")).Expect(404);
        (await servers.One.PostAsync(Staging, $"/api/approvals/{running}/release", new { running, reason = "Mine" })).Expect(404);
        var body = new { title = "Deploy", concurrency = $"{shop.Service}-production", context = new { build = 1 } };
        var own = (await shop.SendAsync(Staging, body, ("Enclosing-Approvals", running))).Expect(201);
        own.Json.GetProperty("deployment").GetProperty("environment").GetString().ShouldBe("staging");
        (await servers.One.PostAsync(Staging, $"/api/approvals/{own.String("id")}/release", new { running, reason = "Mine" })).Expect(200);
        (await shop.StartAsync(Staging, own.String("id"))).Expect(200);
        await shop.BeginAsync(Staging, 3);

        (await servers.Two.PostAsync(Ann, $"/api/approvals/{waiting}/approve")).Expect(200);
        (await shop.StartAsync(Production, waiting)).Expect(408).String("running").ShouldBe(running);
        (await shop.ReportAsync(Production, running, "succeeded")).Expect(200);
        (await shop.StartAsync(Production, waiting)).Expect(200);
    }

    [Theory]
    [InlineData("service", "search")]
    [InlineData("service", "billing-2")]
    [InlineData("service", "Shop")]
    [InlineData("concurrency", "search-production")]
    public async Task Policy_refuses_a_service_that_it_does_not_list(string field, string value)
    {
        var refused = (await shop.SendAsync(Production, new Dictionary<string, string> { [field] = value })).Expect(403);

        refused.String("code").ShouldBe("policy-violation");
        refused.Json.GetProperty("errors").GetProperty("service")[0].GetString().ShouldBe("Accepted services: shop*, billing.");
        (await servers.One.GetAsync(Production, $"/api/baseline?{field}={value}")).Expect(403);
    }

    [Fact]
    public async Task Service_needs_a_policy_with_an_environment()
    {
        var refused = (await shop.SendAsync(Plain, new { service = "shop" })).Expect(400).Json.GetProperty("errors");

        refused.GetRawText().ShouldBe(
            """{"service":["Policy plain has no environment. Ask an operator to add one, or use concurrency instead."]}""");
        (await servers.One.GetAsync(Plain, "/api/baseline?service=shop")).Expect(400);
    }

    [Theory]
    [InlineData("")]
    [InlineData("shop ")]
    [InlineData("shop\nproduction")]
    [InlineData("sh\u200bop")]
    public async Task Service_is_a_visible_name(string service) =>
        (await shop.SendAsync(Emergency, new { service })).Expect(400).Json.GetProperty("errors").GetRawText().ShouldContain("service");

    [Fact]
    public async Task Default_title_fits_the_limit_of_titles()
    {
        var created = (await shop.SendAsync(Emergency, new { concurrency = shop.Service.PadRight(200, 'x') })).Expect(201);

        created.String("title").Length.ShouldBe(200);
    }

    [Fact]
    public async Task Request_without_a_service_is_no_deployment_and_needs_a_title()
    {
        (await shop.SendAsync(Production, new { description = "Restart" })).Expect(400);
        var created = (await shop.SendAsync(Production, new { title = "Restart", concurrency = $"job-{new string('a', 64)}" })).Expect(201);

        created.Json.GetProperty("deployment").ValueKind.ShouldBe(JsonValueKind.Null);
    }

    [Fact]
    public async Task Receipt_has_the_deployment_and_an_erasure_keeps_it_live()
    {
        var id = await shop.DeployAsync(Production, 1);
        var expected = $$"""{"service":"{{shop.Service}}","environment":"production","instance":null,"commit":"{{Sources.IdOf(1)}}"}""";
        var receipt = (await servers.One.GetAsync(Ann, $"/api/approvals/{id}/receipt")).Expect(200).Text;
        JsonElement.Parse(Base64Url.DecodeFromChars(receipt.Split('.')[1])).GetProperty("deployment").GetRawText().ShouldBe(expected);

        var erased = (await servers.One.PostAsync(Root, $"/api/approvals/{id}/erase", new { reason = "Retention" })).Expect(200);

        erased.Json.GetProperty("deployment").GetRawText().ShouldBe(expected);
        (await shop.BaselineAsync(Emergency)).ShouldBe([Sources.IdOf(1)]);
    }
}
