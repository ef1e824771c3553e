using System.Net.Http.Json;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.RateLimiting;

[Trait("Tier", "CI")]
public sealed class RateLimitTests
{
    [Fact]
    public async Task Caller_above_the_rate_limit_gets_429_with_Retry_After_and_others_are_served()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:PermitsPerMinute", "3"));
        using var client = site.Visitor();
        var ann = ("Authorization", "Bearer " + Testing.Tokens.Create("ann@company.com", ["approver"], []));
        var bob = ("Authorization", "Bearer " + Testing.Tokens.Create("bob@company.com", ["approver"], []));
        for (var left = 2; left >= 0; left--)
        {
            var served = await client.GetAsync("/api/approvals/pending", ann);
            served.Status.ShouldBe(200);
            served.Header("RateLimit-Policy").ShouldBe("\"minute\";q=3;w=60");
            served.Header("RateLimit").ShouldBe($"\"minute\";r={left}");
        }

        var refused = await client.GetAsync("/api/approvals/pending", ann);
        refused.Status.ShouldBe(429);
        refused.Json.GetProperty("code").GetString().ShouldBe("rate-limited");
        int.Parse(refused.Header("Retry-After")!, System.Globalization.CultureInfo.InvariantCulture).ShouldBeInRange(1, 60);
        refused.Header("RateLimit").ShouldNotBeNull().ShouldStartWith("\"minute\";r=0;t=");
        (await client.GetAsync("/api/approvals/pending", bob)).Status.ShouldBe(200);
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401, "without a name the address is counted");
        (await client.GetAsync("/health/live")).Header("RateLimit").ShouldBeNull();
    }

    [Fact]
    public async Task Forged_X_Forwarded_For_does_not_avoid_the_rate_limit()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:PermitsPerMinute", "1"));
        using var client = site.Visitor();
        (await client.GetAsync("/api/approvals/pending", ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(401);
        (await client.GetAsync("/api/approvals/pending", ("X-Forwarded-For", "203.0.113.2"))).Status.ShouldBe(429);
    }

    [Fact]
    public async Task Person_above_the_rate_limit_gets_a_page_and_a_program_gets_JSON()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:AnonymousPermitsPerMinute", "1"));
        using var visitor = site.Visitor();
        var html = ("Accept", "text/html,application/xhtml+xml,*/*;q=0.8");
        (await visitor.PostFormAsync("/r/unknown", [("verdict", "approve")], html)).Status.ShouldBe(401);

        var page = await visitor.PostFormAsync("/r/unknown", [("verdict", "approve")], html);
        page.Status.ShouldBe(429);
        page.Header("Content-Type").ShouldBe("text/html; charset=utf-8");
        page.Text.ShouldContain("<h1>Too many requests</h1>");
        int.Parse(page.Header("Retry-After")!, System.Globalization.CultureInfo.InvariantCulture).ShouldBeInRange(1, 60);
        page.Header("RateLimit").ShouldNotBeNull().ShouldStartWith("\"minute\";r=0;t=");
        (await visitor.GetAsync("/api/approvals/pending", html)).Json.GetProperty("code").GetString().ShouldBe("rate-limited");
    }

    [Fact]
    public async Task Links_in_mails_are_limited_for_each_address()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:AnonymousPermitsPerMinute", "2"));
        using var stranger = site.Visitor();
        for (var i = 0; i < 2; i++)
            (await stranger.GetAsync($"/r/guess{i}")).Status.ShouldBe(302);
        (await stranger.GetAsync("/r/guess")).Status.ShouldBe(429);
        (await stranger.GetAsync("/sign-in")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Sign_ins_are_limited_by_address_and_lock_nobody_out_elsewhere()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:SignInsPerMinute", "2"), ("Proxies:Known", "127.0.0.1"));
        using var attacker = site.Visitor();
        (string, string)[] guess = [("name", "ann@company.com"), ("roles", "operator")];
        for (var i = 0; i < 2; i++)
            (await attacker.PostFormAsync("/sign-in", guess, ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(403);
        var refused = await attacker.PostFormAsync("/sign-in", guess, ("X-Forwarded-For", "203.0.113.1"));
        refused.Status.ShouldBe(429);
        refused.Text.ShouldContain("Too many sign-in attempts");
        int.Parse(refused.Header("Retry-After")!, System.Globalization.CultureInfo.InvariantCulture).ShouldBeInRange(1, 60);
        refused.Header("RateLimit").ShouldNotBeNull().ShouldStartWith("\"minute\";r=0;t=");
        (await attacker.GetAsync("/sign-in/callback?code=x&state=y", ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(429, "the way back from a provider is a sign-in too");
        (await attacker.GetAsync("/sign-in", ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(200);
        // There is no provider here. Where there is one, each of these requests leads to a request to it.
        for (var i = 0; i < 2; i++)
            (await attacker.GetAsync("/sign-in/provider", ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(404);
        (await attacker.GetAsync("/sign-in/provider", ("X-Forwarded-For", "203.0.113.1"))).Status.ShouldBe(429);

        using var ann = await site.SignedInAsync("ann@company.com");
        (await ann.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Creates_are_limited_for_each_requester_over_the_API_and_MCP()
    {
        await using var site = BrowserTestHost.Start(("RateLimits:CreatesPerMinute", "2"));
        using var client = site.Visitor();
        for (var left = 1; left >= 0; left--)
        {
            var created = await CreateAsync(client, "ci");
            created.Status.ShouldBe(201, created.Text);
            created.Header("RateLimit-Policy").ShouldBe("\"creates\";q=2;w=60");
            created.Header("RateLimit").ShouldBe($"\"creates\";r={left}");
        }

        var refused = await CreateAsync(client, "ci");
        refused.Status.ShouldBe(429);
        refused.Json.GetProperty("code").GetString().ShouldBe("rate-limited");
        refused.Header("RateLimit").ShouldNotBeNull().ShouldStartWith("\"creates\";r=0;t=");
        var tool = await client.SendAsync(
            HttpMethod.Post, "/mcp",
            JsonContent.Create(new { jsonrpc = "2.0", id = 1, method = "tools/call", @params = new { name = "request_approval", arguments = new { title = "Deploy" } } }),
            BearerOf("ci"), ("Accept", "application/json, text/event-stream"));
        tool.Text.ShouldContain("rate-limited");
        (await CreateAsync(client, "other")).Status.ShouldBe(201);
    }

    private static Task<BrowserResponse> CreateAsync(BrowserClient client, string requester) =>
        client.SendAsync(HttpMethod.Post, "/api/approvals", JsonContent.Create(new { title = "Deploy" }), BearerOf(requester));

    private static (string, string) BearerOf(string requester) => ("Authorization", "Bearer " + Testing.Tokens.Create(requester, ["requester"], []));
}
