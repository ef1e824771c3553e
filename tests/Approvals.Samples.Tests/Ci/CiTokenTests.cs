using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The GitHub action and the GitLab job with ID tokens instead of an API key.</summary>
[Trait("Tier", "Release")]
public sealed class CiTokenTests(WorkloadService server) : IClassFixture<WorkloadService>, IAsyncLifetime
{
    private const string RequestToken = "the-request-token-of-the-job";

    private readonly JobWorkspace workspace = new();
    private readonly string title = $"Deploy {Guid.NewGuid():N}";
    private readonly ConcurrentQueue<string> audiences = new();
    private WebApplication? github;
    private int outages;

    private LiveService Service => server.Service;

    public async Task InitializeAsync() => github = await FakeProxy.StartAsync(app => app.MapGet("/token", IssueToken));

    public async Task DisposeAsync()
    {
        await github!.DisposeAsync();
        workspace.Dispose();
    }

    [Fact]
    public async Task Action_outlives_its_token_and_an_outage_of_the_token_endpoint()
    {
        await using var run = await StartActionAsync();
        var id = (await run.AskedAsync())[0];
        Volatile.Write(ref outages, 2);

        await server.ExpireTokensAsync();
        await Service.DecideAsync(id);

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        Volatile.Read(ref outages).ShouldBeLessThan(0);
        run.Output.ShouldNotContain("eyJ", Case.Sensitive);
        run.Output.ShouldNotContain(RequestToken);
    }

    [Fact]
    public async Task Action_outlives_three_tokens()
    {
        await using var proxy = new SteppedProxy(Service);
        await proxy.StartAsync();
        await using var run = await StartActionAsync(("inputs.url", proxy.Url));
        var id = (await run.AskedAsync())[0];

        for (var expiry = 1; expiry <= 3; expiry++)
            (await proxy.StepAsync(server.ExpireTokensAsync)).ShouldBe(HttpStatusCode.Unauthorized);
        (await proxy.StepAsync(() => Service.DecideAsync(id))).ShouldBe(HttpStatusCode.OK);

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        audiences.Count.ShouldBeGreaterThanOrEqualTo(4);
    }

    [Fact]
    public async Task Action_withdraws_its_request_after_an_expiry()
    {
        await using var run = await StartActionAsync();
        var id = (await run.AskedAsync())[0];
        await server.ExpireTokensAsync();

        await run.TerminateAsync();

        (await run.ExitAsync()).ShouldBe(143, run.Output);
        (await ReadAsync(id)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    public async Task Action_sends_facts_that_equal_its_claims_and_gets_the_verified_initiator()
    {
        await Service.SendAsync(HttpMethod.Get, "/api/preferences", null, Tokens.Create("octocat@example.com", ["approver"], ["ops"]));
        await using var run = await StartActionAsync(
            ("inputs.context", """{"digest": "sha256:4711"}"""), ("inputs.files", workspace.PathOf("deploy.sh") + "\n"));

        var approval = await ReadAsync((await run.AskedAsync())[0]);

        approval.GetProperty("requester").GetString().ShouldBe("service:shop");
        approval.GetProperty("initiator").GetString().ShouldBe("user:octocat@example.com");
        ShouldAgreeWithClaims(approval, "repository");
        approval.GetProperty("context").GetProperty("digest").GetString().ShouldBe("sha256:4711");
        approval.GetProperty("context").GetProperty("files")[0].GetProperty("content").GetString()!.ShouldContain("echo deployed");
    }

    [Fact]
    public async Task Audience_of_the_action_defaults_to_its_URL()
    {
        await using var run = await StartActionAsync(("inputs.audience", ""));

        // This server expects another audience.
        (await run.ExitAsync()).ShouldBe(1, run.Output);
        audiences.Distinct(StringComparer.Ordinal).ShouldBe([Service.Url]);
    }

    [Fact]
    public async Task Action_prefers_an_API_key_to_the_ID_token()
    {
        await using var run = await StartActionAsync(("inputs.token", LiveService.ApiKey));

        (await ReadAsync((await run.AskedAsync())[0])).GetProperty("requester").GetString().ShouldBe("service:ci");
        audiences.ShouldBeEmpty();
    }

    [Fact]
    public async Task Action_names_the_permission_that_it_lacks()
    {
        await using var run = await CiStep.GitHubActionAsync(
            Service, [("inputs.url", Service.Url), ("inputs.title", title), ("inputs.key", "production")], CiPlatforms.GitHub);

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain("id-token: write");
    }

    [Fact]
    public async Task GitLab_job_deploys_with_its_ID_token_and_sends_facts_that_equal_its_claims()
    {
        await using var job = await CiStep.GitLabAsync(
            Service, workspace.Folder, audience => server.GitLab.Token(PlatformClaims.GitLab(), audience), CiPlatforms.GitLab);

        var approval = await Service.DecideAsync((await job.AskedAsync())[0]);

        ShouldAgreeWithClaims(approval, "project_path");
        approval.GetProperty("initiator").GetString().ShouldBe("user:sample.user@example.org");
        approval.GetProperty("context").GetProperty("environment").GetString().ShouldBe("production");
        (await job.ExitAsync()).ShouldBe(0, job.Output);
        job.Output.ShouldContain("deployed");
    }

    private static void ShouldAgreeWithClaims(JsonElement approval, string repositoryClaim)
    {
        var claims = approval.GetProperty("workload").GetProperty("claims");
        foreach (var (fact, claim) in new[] { ("commit", "sha"), ("ref", "ref"), ("repository", repositoryClaim) })
            approval.GetProperty("context").GetProperty(fact).GetString().ShouldBe(claims.GetProperty(claim).GetString());
    }

    private IResult IssueToken(HttpRequest request, string audience)
    {
        if (request.Headers.Authorization != "Bearer " + RequestToken || request.Query["api-version"] != "2.0")
            return Results.Unauthorized();
        if (Interlocked.Decrement(ref outages) >= 0)
            return Results.StatusCode(StatusCodes.Status503ServiceUnavailable);
        audiences.Enqueue(audience);
        return Results.Json(new { count = 1, value = server.GitHub.Token(PlatformClaims.GitHub(), audience) });
    }

    private Task<Sample> StartActionAsync(params (string Name, string Value)[] inputs) => CiStep.GitHubActionAsync(
        Service,
        [
            ("inputs.url", Service.Url), ("inputs.audience", LocalIssuer.Audience), ("inputs.title", title),
            ("inputs.key", $"{Guid.NewGuid()}"), .. inputs,
        ],
        [
            .. CiPlatforms.GitHub, ("ACTIONS_ID_TOKEN_REQUEST_URL", github!.Urls.Single() + "/token?api-version=2.0"),
            ("ACTIONS_ID_TOKEN_REQUEST_TOKEN", RequestToken),
        ]);

    private Task<JsonElement> ReadAsync(string id) => Service.SendAsync(HttpMethod.Get, "/api/approvals/" + id, null);
}
