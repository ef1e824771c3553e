using System.Net.Http.Headers;
using System.Text;
using Approvals.Host.Tests.Access;
using Approvals.Host.Tests.Support.Services;
using Approvals.Testing;
using static Approvals.Host.Tests.Auth.Workloads.Pipeline;

namespace Approvals.Host.Tests.Auth.Workloads;

/// <summary>A workload token sees and changes only the requests of its own run.</summary>
public abstract class RunScopeTests(Pipeline pipeline)
{
    /// <summary>Reads that a route offers only with a query or a header.</summary>
    private static readonly string[] Queries =
    [
        "GET /api/approvals/pending?q={id}", "GET /api/approvals/history?q={id}", "GET /api/approvals/pending?q=deploy&sort=priority",
        "GET /api/approvals/history?requester=service:deploy&own=true", "CSV /api/approvals/history", "GET /approvals/new?from={id}",
        "GET /embed/changes?since=0",
    ];

    private Service Service => pipeline.Service;

    [Theory]
    [Trait("Tier", "CI")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_route_shows_or_changes_the_request_of_another_run(bool isApproved)
    {
        var first = pipeline.NewRun();
        var second = pipeline.NewRun();
        var marker = Guid.NewGuid().ToString("N");
        var approval = await Service.CreateAsync(first, Deployment(marker));
        if (isApproved)
        {
            (await approval.Approve(Ann, new { allowance = new { uses = 2, forMs = 3_600_000 } })).Expect(200);
            await Eventually.Async(async () => (await UnreadOfKeyAsync()).Contains(marker, StringComparison.Ordinal));
        }

        var before = await approval.Get(Root);
        using var client = Service.NewClient(followsRedirects: false);
        var settings = await CallAsync(client, second, "GET /settings", "", "");
        var formToken = AuthorizationTests.TokenField().Match(settings.Text).Groups["token"].Value;
        foreach (var route in AuthorizationTests.RoutesOf(Service).Concat(Queries))
        {
            var reply = await CallAsync(client, second, route, approval.Id, formToken);
            reply.Status.ShouldBeLessThan(500, route);
            reply.Text.ShouldNotContain(marker, customMessage: route);
            if (route.Contains("{id}", StringComparison.Ordinal) || route.EndsWith("/batch", StringComparison.Ordinal))
                reply.Status.ShouldBe((await CallAsync(client, second, route, Guid.CreateVersion7().ToString(), formToken)).Status, route);
            else
                reply.Text.ShouldNotContain(approval.Id, customMessage: route);
        }

        (await approval.Get(Root)).Text.ShouldBe(before.Text);
        string[] lists = isApproved
            ? ["GET /api/approvals/history", "CSV /api/approvals/history", "GET /api/approvals/history?q={id}", "GET /api/allowances"]
            : ["GET /api/approvals/pending", "GET /api/approvals/pending?q=deploy&sort=priority"];
        foreach (var route in lists.Concat(["GET /api/approvals/{id}", "GET /api/approvals/{id}/audit", "GET /embed/changes?since=0"]))
            (await CallAsync(client, first, route, approval.Id, "")).Expect(200).Text.ShouldContain(approval.Id, customMessage: route);
        if (!isApproved)
            return;
        // Collecting a decision and reading a notification do not change the request itself.
        (await UnreadOfKeyAsync()).ShouldContain(marker);
        (await approval.Post(first, "/collect")).Expect(200);
    }

    [Fact]
    public async Task Key_of_the_service_is_the_requester_of_every_run_but_no_run_sees_its_requests()
    {
        var run = pipeline.NewRun();
        var ofRun = await Service.CreateAsync(run, Deployment("of the run"));
        var ofKey = await Service.CreateAsync(Key, Deployment("of the key"));

        (await ofKey.Get(run)).Expect(404);
        (await ofRun.Post(Key, "/cancel")).Expect(200);
    }

    [Fact]
    public async Task Socket_of_a_run_gets_only_the_changes_of_that_run()
    {
        var second = pipeline.NewRun();
        await using var listener = await Service.ListenAsync(second);
        await listener.PositionAsync();

        await Service.CreateAsync(pipeline.NewRun(), Deployment("first"));
        var own = await Service.CreateAsync(second, Deployment("second"));

        (await listener.NextChangeAsync()).Id.ShouldBe(own.Id);
    }

    [Fact]
    public async Task Idempotency_key_belongs_to_one_run_and_survives_a_renewed_token()
    {
        var claims = PlatformClaims.GitHub(Guid.NewGuid().ToString("N"));
        var key = Guid.NewGuid().ToString("N");
        var created = (await CreateAsync(pipeline.GitHub(claims), "same")).Expect(201);
        var ofSecondRun = (await CreateAsync(pipeline.NewRun(), "same")).Expect(201);
        var ofKey = (await CreateAsync(Key, "same")).Expect(201);
        (await CreateAsync(pipeline.NewRun(), "another body")).Expect(201);
        new[] { created, ofSecondRun, ofKey }.Select(reply => reply.String("id")).ShouldBeUnique();

        claims["run_attempt"] = "2";
        claims["actor"] = "hubot";
        var renewed = pipeline.GitHub(claims);

        (await CreateAsync(renewed, "same")).Expect(200).Text.ShouldBe(created.Text);
        (await CreateAsync(renewed, "another body")).ExpectProblem(422, "idempotency-key-reused");

        Task<Reply> CreateAsync(User user, string target) =>
            Service.SendAsync(user, HttpMethod.Post, "/api/approvals", Deployment(target), ("Idempotency-Key", key));
    }

    [Fact]
    public async Task Newer_run_supersedes_an_older_one_and_neither_can_read_the_other()
    {
        var first = pipeline.NewRun();
        var second = pipeline.NewRun();
        var body = new { title = "Deploy", concurrency = Guid.NewGuid().ToString("N") };
        var older = await Service.CreateAsync(first, body);
        var newer = await Service.CreateAsync(second, body);

        (await older.Decided(first)).Decision.GetProperty("supersededBy").GetString().ShouldBe(newer.Id);
        (await newer.Get(first)).Expect(404);
        (await older.Get(second)).Expect(404);
    }

    [Fact]
    public async Task Allowance_covers_new_and_waiting_requests_only_with_the_same_issuer_and_subject()
    {
        var body = Deployment(Guid.NewGuid().ToString("N"));
        var sameSubjectOnGitLab = PlatformClaims.GitLab();
        sameSubjectOnGitLab["sub"] = PlatformClaims.GitHub()["sub"]!.DeepClone();
        User[] others = [Key, pipeline.NewRun(gitRef: "refs/heads/feature"), pipeline.GitLab(sameSubjectOnGitLab)];
        var granting = await Service.CreateAsync(pipeline.NewRun(), body);
        var waiting = await Service.CreateAsync(pipeline.NewRun(), body);
        var uncovered = new List<Approval>();
        foreach (var other in others)
            uncovered.Add(await Service.CreateAsync(other, body));

        (await granting.Approve(Ann, new { allowance = new { uses = 10, forMs = 3_600_000 } })).Expect(200);

        (await waiting.Get(Root)).Cause.ShouldBe("allowance");
        var later = pipeline.NewRun();
        (await Service.PostAsync(later, "/api/approvals", body)).Expect(201).Cause.ShouldBe("allowance");
        (await granting.Get(later)).Expect(404);
        foreach (var other in others)
            uncovered.Add(await Service.CreateAsync(other, body));
        foreach (var approval in uncovered)
            (await approval.Get(Root)).String("status").ShouldBe("pending");
    }

    [Fact]
    public async Task Run_cannot_change_the_preferences_of_its_service()
    {
        var reply = await Service.SendAsync(pipeline.NewRun(), HttpMethod.Put, "/api/preferences", new { timeZone = "Asia/Tokyo" });

        reply.ExpectProblem(403, "forbidden");
        (await Service.GetAsync(Key, "/api/preferences")).Expect(200).Text.ShouldNotContain("Tokyo");
    }

    private static object Deployment(string target) => new { title = "Deploy " + target, policy = "deploy", context = new { target } };

    private static async Task<Reply> CallAsync(HttpClient client, User user, string route, string id, string formToken)
    {
        var parts = route.Split(' ');
        var path = new StringBuilder(parts[1]).Replace("{id}", id).Replace("{action}", "cancel").Replace("{documentName}", "v1")
            .Replace("{name}", "deploy").Replace("{token}", "unknown").Replace("{**agent}", "claude-code")
            .Replace("{member}", "ann").ToString();
        using var request = new HttpRequestMessage(new HttpMethod(parts[0] == "CSV" ? "GET" : parts[0]), path);
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", user.Token);
        request.Headers.Add("Accept", parts[0] == "CSV" ? "text/csv" : "application/json, text/event-stream, text/html");
        if (AuthorizationTests.Forms.TryGetValue(route, out var form))
            request.Content = ContentOf($"{form}&__RequestVerificationToken={Uri.EscapeDataString(formToken)}", "x-www-form-urlencoded");
        else if (parts[0] is not ("GET" or "CSV") && AuthorizationTests.Bodies[route] is { } body)
            request.Content = ContentOf(body, "json");
        using var response = await client.SendAsync(request);
        return new Reply((int)response.StatusCode, await response.Content.ReadAsStringAsync());

        StringContent ContentOf(string text, string type) =>
            new(text.Replace("{id}", id, StringComparison.Ordinal), Encoding.UTF8, "application/" + type);
    }

    private async Task<string> UnreadOfKeyAsync() => (await Service.GetAsync(Key, "/api/notifications?unread=true")).Expect(200).Text;
}
