using System.Collections.Concurrent;
using System.Text.Json;
using Approvals.Samples.Tests.Support;
using Approvals.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace Approvals.Samples.Tests.Ci;

/// <summary>The GitHub action, the GitLab job and <c>approved.sh</c> with ID tokens instead of an API key.</summary>
[Trait("Tier", "System")]
public sealed class CiTokenTests(WorkloadService server) : IClassFixture<WorkloadService>, IAsyncLifetime
{
    private const string RequestToken = "the-request-token-of-the-job";

    private readonly ScriptWorkspace workspace = new(server.Service);
    private readonly SteppedProxy proxy = new(server.Service);
    private readonly ConcurrentQueue<string> audiences = new();
    private WebApplication? github;
    private int outages;

    private LiveService Service => server.Service;

    /// <summary>Finds a <c>sleep</c> that returns immediately, and a <c>curl</c> that records its arguments.</summary>
    private (string, string) Tools => ("PATH", $"{workspace.PathOf("tools")}:{Environment.GetEnvironmentVariable("PATH")}");

    public async Task InitializeAsync()
    {
        await proxy.StartAsync();
        github = await FakeProxy.StartAsync(app => app.MapGet("/token", IssueToken));
        await workspace.RunAsync("""
            mkdir tools
            echo '#!/bin/sh' > tools/sleep
            printf '#!/bin/sh\necho "$*" >> "%s/arguments"\nexec "%s" "$@"\n' "$PWD" "$(command -v curl)" > tools/curl
            chmod +x tools/*
            """);
    }

    public async Task DisposeAsync()
    {
        await proxy.DisposeAsync();
        await github!.DisposeAsync();
        workspace.Dispose();
    }

    [Theory]
    [InlineData("action")]
    [InlineData("file")]
    public async Task Wait_outlives_three_token_expiries(string source)
    {
        await using var run = await StartAsync(source);
        var id = (await run.AskedAsync())[0];

        for (var expiry = 1; expiry <= 3; expiry++)
        {
            await ExpireAsync();
            (await proxy.StepAsync()).ShouldBe(401);
            (await proxy.StepAsync()).ShouldBe(200);
        }

        await Service.DecideAsync(id);
        proxy.Open();
        (await run.ExitAsync()).ShouldBe(0, run.Output);
        var arguments = await File.ReadAllTextAsync(workspace.PathOf("arguments"));
        arguments.ShouldContain("/gate");
        (arguments + run.Output).ShouldNotContain("eyJ", Case.Sensitive);
        (arguments + run.Output).ShouldNotContain(RequestToken);
    }

    [Theory]
    [InlineData("action")]
    [InlineData("file")]
    public async Task Request_is_withdrawn_after_an_expiry(string source)
    {
        await using var run = await StartAsync(source);
        var id = (await run.AskedAsync())[0];
        await ExpireAsync();

        await run.TerminateAsync();

        await Eventually.Async(async () => (await ReadAsync(id)).GetProperty("status").ValueEquals("cancelled"));
        proxy.Open();
        (await run.ExitAsync()).ShouldBe(143, run.Output);
    }

    [Fact]
    public async Task Wait_survives_a_token_file_that_is_late_or_half_written()
    {
        await using var run = await StartAsync("file");
        var id = (await run.AskedAsync())[0];
        await proxy.HeldAsync();
        await server.ExpireTokensAsync();
        (await proxy.StepAsync()).ShouldBe(401);
        await proxy.HeldAsync();
        await WriteTokenAsync(NewToken()[..100]);
        (await proxy.StepAsync()).ShouldBe(401);
        await proxy.HeldAsync();

        await WriteTokenAsync(NewToken());
        await Service.DecideAsync(id);
        proxy.Open();

        (await run.ExitAsync()).ShouldBe(0, run.Output);
    }

    [Fact]
    public async Task Wait_survives_an_outage_of_the_token_endpoint()
    {
        await using var run = await StartAsync("action");
        var id = (await run.AskedAsync())[0];
        await proxy.HeldAsync();
        Volatile.Write(ref outages, 10);

        await Service.DecideAsync(id);
        proxy.Open();

        (await run.ExitAsync()).ShouldBe(0, run.Output);
        Volatile.Read(ref outages).ShouldBeLessThan(0);
    }

    [Theory]
    [InlineData(false, "The server no longer accepts the API key or token.")]
    [InlineData(true, "The file in APPROVALS_TOKEN_FILE is missing, unreadable or empty.")]
    public async Task Wait_ends_if_the_token_is_never_replaced(bool isDeleted, string message)
    {
        await using var run = await StartAsync("file");
        await proxy.HeldAsync();
        await server.ExpireTokensAsync();
        if (isDeleted)
            File.Delete(workspace.PathOf("token"));

        proxy.Open();

        (await run.ExitAsync()).ShouldBe(1, run.Output);
        run.Output.ShouldContain(message);
        run.Output.ShouldContain("Could not cancel request");
        run.Output.ShouldNotContain(ScriptWorkspace.Ran);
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
        audiences.Distinct(StringComparer.Ordinal).ShouldBe([proxy.Url]);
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
            Service, [("inputs.url", Service.Url), ("inputs.title", workspace.Title), ("inputs.key", "production")], CiPlatforms.GitHub);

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

    private async Task<Sample> StartAsync(string source)
    {
        if (source == "action")
            return await StartActionAsync();
        await WriteTokenAsync(NewToken());
        return workspace.Start(Tools, ("APPROVALS_URL", proxy.Url), ("APPROVALS_TOKEN", ""), ("APPROVALS_TOKEN_FILE", "token"));
    }

    private Task<Sample> StartActionAsync(params (string Name, string Value)[] inputs) => CiStep.GitHubActionAsync(
        Service,
        [
            ("inputs.url", proxy.Url), ("inputs.audience", LocalIssuer.Audience), ("inputs.title", workspace.Title),
            ("inputs.key", $"{Guid.NewGuid()}"), .. inputs,
        ],
        [
            .. CiPlatforms.GitHub, Tools, ("ACTIONS_ID_TOKEN_REQUEST_URL", github!.Urls.Single() + "/token?api-version=2.0"),
            ("ACTIONS_ID_TOKEN_REQUEST_TOKEN", RequestToken),
        ]);

    /// <summary>Expires the token of the current poll, and rotates the token file.</summary>
    private async Task ExpireAsync()
    {
        await proxy.HeldAsync();
        await server.ExpireTokensAsync();
        await WriteTokenAsync(NewToken());
    }

    private string NewToken() => server.GitHub.Token(PlatformClaims.GitHub());

    private Task WriteTokenAsync(string token) => File.WriteAllTextAsync(workspace.PathOf("token"), token + "\n");

    private Task<JsonElement> ReadAsync(string id) => Service.SendAsync(HttpMethod.Get, "/api/approvals/" + id, null);
}
