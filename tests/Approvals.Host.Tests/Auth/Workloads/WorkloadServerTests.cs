using System.IO.Compression;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>What a workload token can and cannot do on the whole server.</summary>
[Trait("Tier", "CI")]
public sealed class WorkloadServerTests(WorkloadServerTests.Server server) : IClassFixture<WorkloadServerTests.Server>
{
    private static readonly User Olga = User.Of("olga", ["operator", "requester"]);

    private readonly Service service = server.Service;

    [Fact]
    public async Task Caller_is_the_service_with_only_the_requester_role()
    {
        var me = (await service.GetAsync(server.Job(), "/api/me")).Expect(200);

        me.Text.ShouldContain("\"service:shop-deploy\"");
        me.Json.GetProperty("roles").GetRawText().ShouldBe("""["requester"]""");
        me.Json.GetProperty("groups").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Token_of_another_repository_gets_a_401_without_the_expected_value()
    {
        var reply = await service.GetAsync(server.Job(repository: "777"), "/api/me");

        reply.ExpectProblem(401, "unauthenticated");
        reply.String("detail").ShouldStartWith("No entry in Auth:Workloads matched");
        reply.Text.ShouldNotContain("repository_id");
    }

    [Fact]
    public async Task Token_cannot_vote_even_if_the_request_names_its_service()
    {
        var job = server.Job();
        var body = new { title = "Deploy", approvers = (string[])["service:shop-deploy", "group:ops"], allowSelfApproval = true };
        var own = await service.CreateAsync(job, body);
        var other = await service.CreateAsync(Olga, body);

        (await own.Approve(job)).Expect(403);
        (await own.Reject(job)).Expect(403);
        (await other.Approve(job)).Expect(404);
        (await other.Reject(job)).Expect(404);

        (await own.Get(job)).String("status").ShouldBe("pending");
        (await other.Get(Olga)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Token_gets_no_session_no_embed_token_and_no_API_key()
    {
        var job = server.Job();
        (await service.PostAsync(job, "/api/embed-tokens", new { })).Expect(403);
        (await service.PostAsync(job, "/api/embed-tokens", new { user = "ann" })).Expect(403);
        (await service.PostAsync(job, "/api/keys", new { name = "kept" })).Expect(403);

        using var browser = service.NewClient(followsRedirects: false);
        browser.DefaultRequestHeaders.Authorization = new("Bearer", job.Token);
        (await browser.GetAsync("/")).Dispose();
        var page = await browser.GetStringAsync("/sign-in");
        var antiforgery = page.Split("name=\"__RequestVerificationToken\"")[1].Split("value=\"")[1].Split('"')[0];
        using var form = new FormUrlEncodedContent(
            [new("__RequestVerificationToken", antiforgery), new("name", "shop-deploy"), new("password", job.Token[..60])]);
        using var signIn = await browser.PostAsync("/sign-in", form);
        signIn.Headers.Location.ShouldBeNull();

        browser.DefaultRequestHeaders.Authorization = null;
        using var withCookies = await browser.GetAsync("/api/me");
        ((int)withCookies.StatusCode).ShouldBe(401);
    }

    [Fact]
    public async Task Hook_and_MCP_accept_the_token_and_deny_another_repository()
    {
        var call = JsonNode.Parse("""{"hook_event_name":"PreToolUse","tool_name":"Bash","tool_input":{"command":"ls"}}""");
        var denied = await service.PostAsync(server.Job(repository: "777"), "/api/hooks/claude-code", call);
        denied.Text.ShouldContain("\"deny\"");
        denied.Text.ShouldContain("No entry in Auth:Workloads matched");

        var job = server.Job();
        var asking = service.PostAsync(job, "/api/hooks/claude-code", call);
        var ann = User.Approver("ann");
        var id = "";
        await Eventually.Async(async () =>
        {
            var items = (await service.GetAsync(job, "/api/approvals/pending")).Expect(200).Json.GetProperty("items");
            var ofHook = items.EnumerateArray().Where(item => item.GetProperty("title").ValueEquals("Run Bash: ls"));
            id = ofHook.Select(item => item.GetProperty("id").GetString()!).FirstOrDefault("");
            return id.Length > 0;
        });
        var approved = (await new Approval(service, id).Approve(ann)).Expect(200);
        approved.Json.GetProperty("workload").GetProperty("issuer").GetString().ShouldBe(LocalIssuer.GitHub);
        (await asking).Text.ShouldContain("\"allow\"");

        (await ListToolsAsync(job)).Expect(200);
        (await ListToolsAsync(server.Job(repository: "777"))).Expect(401);

        Task<Reply> ListToolsAsync(User user) => service.SendAsync(
            user, HttpMethod.Post, "/mcp", new { jsonrpc = "2.0", id = 1, method = "tools/list" },
            ("Accept", "application/json, text/event-stream"));
    }

    [Fact]
    public async Task Stream_ends_with_the_token_and_a_new_token_continues()
    {
        var job = server.Job(run: "expiring");
        var approval = await service.CreateAsync(job, new { title = "Deploy", approvers = (string[])["user:bob"] });
        await using var stream = await service.ListenAsync(job);
        await stream.PositionAsync();

        server.Time.Advance(TimeSpan.FromMinutes(6));

        await stream.UntilClosedAsync();
        (await approval.Get(job, "/decision?wait=60")).Expect(401);
        (await approval.Get(server.Job(run: "expiring"))).Expect(200);
    }

    [Fact]
    public async Task Operator_sees_the_service_in_the_access_report_and_can_stop_it()
    {
        var approval = await service.CreateAsync(server.Job(), new { title = "Deploy" });

        var stopped = (await service.PostAsync(Olga, "/api/agents/shop-deploy/stop")).Expect(200);

        stopped.Json.GetProperty("hasConfiguredKey").GetBoolean().ShouldBeTrue();
        (await approval.Get(Olga)).String("status").ShouldBe("cancelled");
        using var client = service.NewClient(followsRedirects: false);
        client.DefaultRequestHeaders.Authorization = new("Bearer", Olga.Token);
        await using var archive = new ZipArchive(new MemoryStream(await client.GetByteArrayAsync("/api/audit/export")));
        using var access = new StreamReader(await archive.GetEntry("access.csv")!.OpenAsync());
        var rows = (await access.ReadToEndAsync()).Replace("\"", "", StringComparison.Ordinal);
        rows.ShouldContain("service:shop-deploy,workload,,requester,");
    }

    [Fact]
    public async Task Operator_can_stop_a_service_after_its_entry_was_removed()
    {
        var folder = Directory.CreateTempSubdirectory("approvals-workload-");
        var database = $"Data Source={Path.Combine(folder.FullName, "approvals.db")}";
        try
        {
            await using (var before = new Service("sqlite", database, server.Settings) { ChangeServices = server.Time.Register })
                await before.CreateAsync(server.Job(), new { title = "Deploy" });
            await using var after = new Service("sqlite", database) { ChangeServices = server.Time.Register };

            var stopped = (await after.PostAsync(Olga, "/api/agents/shop-deploy/stop")).Expect(200);

            stopped.Json.GetProperty("questions").GetInt32().ShouldBe(1);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    [Fact]
    public async Task Each_run_has_its_own_rate_limit()
    {
        await using var limited = new Service("sqlite", null, [.. server.Settings, ("RateLimits:PermitsPerMinute", "1")])
        {
            ChangeServices = server.Time.Register,
        };

        (await limited.GetAsync(server.Job(run: "1"), "/api/me")).Expect(200);
        (await limited.GetAsync(server.Job(run: "1"), "/api/me")).Expect(429);
        (await limited.GetAsync(server.Job(run: "2"), "/api/me")).Expect(200);
    }

    public sealed class Server : IAsyncLifetime, IDisposable
    {
        private readonly LocalIssuer issuer = new();

        public Server()
        {
            issuer.Time = Time;
            Settings = [.. issuer.Settings("shop-deploy", "repository_id", "123456", ["run_id"]).Select(pair => (pair.Key, pair.Value!))];
            Service = new Service("sqlite", null, [.. Settings, ("Auth:Roles:approver", "group:ops")]) { ChangeServices = Time.Register };
        }

        public Service Service { get; }

        internal (string Key, string Value)[] Settings { get; }

        internal MovableTime Time { get; } = new();

        /// <summary>A job whose token claims roles and groups. Without a run ID, each job is a new run.</summary>
        public User Job(string? run = null, string repository = PlatformClaims.RepositoryId)
        {
            var claims = PlatformClaims.GitHub(run ?? Guid.NewGuid().ToString());
            claims["repository_id"] = repository;
            claims["roles"] = new JsonArray("approver", "operator");
            claims["groups"] = new JsonArray("ops");
            return new User("shop-deploy", issuer.Token(claims));
        }

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Service.DisposeAsync();

        public void Dispose() => issuer.Dispose();
    }
}
