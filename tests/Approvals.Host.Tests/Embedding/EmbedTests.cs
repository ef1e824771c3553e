using System.Net.Http.Json;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Embedding;

/// <summary>Approval cards in another application: who gets an embed token, and which requests the token allows.</summary>
public sealed class EmbedTests : IClassFixture<EmbedTests.Portal>
{
    private const string TrustedKey = "ak_a-key-of-the-portal-1";
    private const string PlainKey = "ak_a-key-of-somebody-2";

    private static readonly string Ci = Testing.Tokens.Create("ci@company.com", ["requester"], []);
    private static readonly string Ann = Testing.Tokens.Create("ann@company.com", ["requester", "approver", "auditor"], ["security"]);

    private readonly BrowserClient client;

    public EmbedTests(Portal portal) => client = portal.Visitor;

    [Fact]
    public async Task Embed_token_of_a_trusted_server_lets_the_named_person_vote_with_her_groups()
    {
        var id = await AskAsync("group:security");
        var token = await TokenAsync(TrustedKey, new { user = "ann@company.com", groups = new[] { "security" } });
        (await GetAsync(token, "/embed/inbox")).Text.ShouldContain($"data-open=\"{id}\"");
        (await GetAsync(token, "/embed/cards/" + id)).Text.ShouldContain("data-ask=\"approve\"");
        var voted = await PostAsync(token, $"/api/approvals/{id}/approve", new { comment = "from the portal" });
        voted.Json.GetProperty("status").GetString().ShouldBe("approved", voted.Text);
        var vote = voted.Json.GetProperty("votes")[0];
        vote.GetProperty("by").GetString().ShouldBe("user:ann@company.com");
        vote.GetProperty("channel").GetString().ShouldBe("web");
        (await GetAsync(token, "/embed/cards/" + id)).Text.ShouldNotContain("data-ask");
    }

    [Fact]
    public async Task Embed_token_has_fewer_rights_than_the_token_of_the_person()
    {
        var token = await TokenAsync(Ann, new { });
        (await GetAsync(token, "/api/approvals/pending")).Status.ShouldBe(200);
        (await GetAsync(token, "/api/approvals/statistics")).Status.ShouldBe(403);
        (await GetAsync(token, "/api/approvals/history")).Status.ShouldBe(403);
        (await PostAsync(token, "/api/approvals", new { title = "no" })).Status.ShouldBe(403);
        (await PostAsync(token, "/api/embed-tokens", new { })).Status.ShouldBe(403, "a token makes no other token");
        (await GetAsync(token, "/")).Status.ShouldBe(403);
    }

    [Fact]
    public async Task Embed_token_for_one_approval_is_refused_for_others()
    {
        var (id, other) = (await AskAsync("group:security"), await AskAsync("group:security"));
        var token = await TokenAsync(TrustedKey, new { user = "ann@company.com", groups = new[] { "security" }, approvalId = id });
        (await GetAsync(token, "/embed/cards/" + id)).Status.ShouldBe(200);
        (await GetAsync(token, "/embed/cards/" + other)).Status.ShouldBe(403);
        (await GetAsync(token, "/embed/inbox")).Status.ShouldBe(403);
        (await PostAsync(token, $"/api/approvals/{other}/approve", new { })).Status.ShouldBe(403);
        (await PostAsync(token, $"/api/approvals/{id}/override", new { outcome = "approved", reason = "x" })).Status.ShouldBe(403);
    }

    [Fact]
    public async Task Embed_token_for_another_person_needs_a_trusted_api_key()
    {
        (await PostAsync(PlainKey, "/api/embed-tokens", new { user = "ann@company.com" })).Status.ShouldBe(403);
        (await PostAsync(PlainKey, "/api/embed-tokens", new { })).Status.ShouldBe(403, "a service is no person");
        (await PostAsync(Ann, "/api/embed-tokens", new { user = "bob@company.com" })).Status.ShouldBe(403);
        (await PostAsync("nonsense", "/api/embed-tokens", new { })).Status.ShouldBe(401);
    }

    [Theory]
    [InlineData("{\"user\":\"two  words\"}")]
    [InlineData("{\"groups\":[\"security\"]}")]
    [InlineData("{\"lifetimeMs\":3600001}")]
    [InlineData("{\"lifetimeMs\":0}")]
    [InlineData("{\"approvalId\":\"x\"}")]
    [InlineData("{\"roles\":[\"operator\"]}")]
    public async Task Embed_token_request_with_a_malformed_body_is_refused(string body) =>
        (await client.SendAsync(HttpMethod.Post, "/api/embed-tokens", new StringContent(body, System.Text.Encoding.UTF8, "application/json"), ("Authorization", "Bearer " + TrustedKey)))
            .Status.ShouldBe(400);

    [Fact]
    public async Task Embedded_card_does_not_allow_self_approval()
    {
        var id = await AskAsync("user:ci@company.com", "user:ann@company.com");
        var token = await TokenAsync(TrustedKey, new { user = "ci@company.com" });
        (await GetAsync(token, "/embed/cards/" + id)).Text.ShouldNotContain("data-ask");
        (await PostAsync(token, $"/api/approvals/{id}/approve", new { })).Json.GetProperty("code").GetString().ShouldBe("self-approval");
    }

    [Fact]
    public async Task Embedded_card_encodes_markup_of_the_requester()
    {
        var asked = await PostAsync(Ci, "/api/approvals", new
        {
            title = "<img src=x onerror=alert(1)>",
            description = "<script>alert(1)</script> [x](javascript:alert(1))",
            context = new Dictionary<string, string> { ["<b>"] = "\"><svg onload=alert(1)>" },
            approvers = new[] { "user:ann@company.com" },
        });
        var card = (await GetAsync(await TokenAsync(Ann, new { }), "/embed/cards/" + asked.Json.GetProperty("id").GetString())).Text;
        card.ShouldNotContain("<script");
        card.ShouldNotContain("<img");
        card.ShouldNotContain("<svg");
        card.ShouldNotContain("href=\"javascript:");
    }

    [Fact]
    public async Task Embedded_card_shows_the_newest_comments_and_counts_what_it_leaves_out()
    {
        string[] approvers = ["user:ann@company.com", "user:bob@company.com"];
        var id = (await PostAsync(Ci, "/api/approvals", new { title = "Deploy", approvers, requireMinApprovers = 2 })).Json.GetProperty("id").GetString()!;
        foreach (var text in Enumerable.Range(1, 10).Select(i => $"Remark {i}.").Append(new string('<', 1000)))
            (await PostAsync(Ci, $"/api/approvals/{id}/comments", new { text })).Status.ShouldBeInRange(200, 201);
        (await PostAsync(Ann, $"/api/approvals/{id}/approve", new { comment = "Only after <b>6 pm</b>" })).Status.ShouldBe(200);

        var card = (await GetAsync(await TokenAsync(TrustedKey, new { user = "bob@company.com", approvalId = id }), "/embed/cards/" + id)).Text;
        card.ShouldContain("2 earlier comments are on the request page.");
        card.ShouldNotContain("Remark 2.");
        card.ShouldContain("Remark 3.");
        card.ShouldContain("250 more characters are on the request page.");
        card.ShouldContain("Only after &lt;b&gt;6 pm&lt;/b&gt;");
        var stranger = await GetAsync(await TokenAsync(TrustedKey, new { user = "eve@company.com" }), "/embed/cards/" + id);
        stranger.Status.ShouldBe(404);
        stranger.Text.ShouldNotContain("Remark");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Embedded_card_links_to_the_request_page_below_the_public_URL()
    {
        await using var site = BrowserTestHost.Start(("PublicUrl", "https://example.com/gate"));
        using var person = site.Visitor();
        var asked = await person.SendAsync(HttpMethod.Post, "/api/approvals", JsonContent.Create(new { title = "Deploy" }), ("Authorization", "Bearer " + Ci));
        var id = asked.Json.GetProperty("id").GetString();
        (await person.GetAsync("/embed/cards/" + id, ("Authorization", "Bearer " + Ann))).Text.ShouldContain($"href=\"https://example.com/gate/approvals/{id}\"");
    }

    [Fact]
    public async Task Embedded_card_needs_a_token_and_the_script_needs_none()
    {
        (await client.GetAsync("/embed/inbox")).Status.ShouldBe(401);
        (await client.GetAsync("/embed/cards/" + Guid.NewGuid())).Status.ShouldBe(401);
        (await GetAsync(await TokenAsync(Ann, new { }), "/embed/cards/" + Guid.NewGuid())).Status.ShouldBe(404);
        var script = await client.GetAsync("/embed/v1.js");
        script.Status.ShouldBe(200);
        script.Header("Content-Type").ShouldNotBeNull().ShouldStartWith("text/javascript");
        script.Header("Access-Control-Allow-Origin").ShouldBe("*");
        script.Header("Cross-Origin-Resource-Policy").ShouldBe("cross-origin");
        script.Text.ShouldNotContain("innerHTML");
        script.Text.ShouldNotContain("</");
    }

    [Fact]
    public async Task Embedded_inbox_says_when_it_does_not_show_every_request()
    {
        var token = await TokenAsync(TrustedKey, new { user = "busy@company.com", groups = new[] { "busy" } });
        await AskAsync("group:busy");
        (await GetAsync(token, "/embed/inbox")).Text.ShouldNotContain("You have more pending requests");
        for (var i = 0; i < 50; i++)
            await AskAsync("group:busy");
        (await GetAsync(token, "/embed/inbox")).Text.ShouldContain("You have more pending requests");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Embed_token_expires()
    {
        await using var site = BrowserTestHost.Start();
        using var person = site.Visitor();
        var made = await person.SendAsync(HttpMethod.Post, "/api/embed-tokens", JsonContent.Create(new { }), ("Authorization", "Bearer " + Ann));
        var bearer = ("Authorization", "Bearer " + made.Json.GetProperty("token").GetString());
        (await person.GetAsync("/embed/inbox", bearer)).Status.ShouldBe(200);
        site.AdvanceClock(TimeSpan.FromMinutes(11));
        (await person.GetAsync("/embed/inbox", bearer)).Status.ShouldBe(401);
    }

    private async Task<string> AskAsync(params string[] approvers) =>
        (await PostAsync(Ci, "/api/approvals", new { title = "Deploy", approvers })).Json.GetProperty("id").GetString()!;

    private async Task<string> TokenAsync(string bearer, object wish)
    {
        var made = await PostAsync(bearer, "/api/embed-tokens", wish);
        made.Status.ShouldBe(201, made.Text);
        return made.Json.GetProperty("token").GetString()!;
    }

    private Task<BrowserResponse> GetAsync(string bearer, string path) => client.GetAsync(path, ("Authorization", "Bearer " + bearer));

    private Task<BrowserResponse> PostAsync(string bearer, string path, object body) =>
        client.SendAsync(HttpMethod.Post, path, JsonContent.Create(body), ("Authorization", "Bearer " + bearer));

    /// <summary>One service for all tests of this class, because no test disturbs another.</summary>
    public sealed class Portal : IAsyncLifetime
    {
        private readonly BrowserTestHost site = BrowserTestHost.Start(
            ("Auth:ApiKeys:0:Key", TrustedKey), ("Auth:ApiKeys:0:Name", "portal"), ("Auth:ApiKeys:0:Embeds", "true"),
            ("Auth:ApiKeys:1:Key", PlainKey), ("Auth:ApiKeys:1:Name", "other"));

        public BrowserClient Visitor => field ??= site.Visitor();

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await site.DisposeAsync();
    }
}
