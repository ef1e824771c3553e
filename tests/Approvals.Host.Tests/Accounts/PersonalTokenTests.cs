using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Accounts;

[Trait("Tier", "CI")]
[Collection(WithLocalSite.Name)]
public sealed class PersonalTokenTests(SharedLocalSite shared)
{
    private string Ann { get; } = Unique.Email("ann");

    private string Bob { get; } = Unique.Email("bob");

    [Fact]
    public async Task Person_cannot_approve_what_their_token_has_requested()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["requester", "approver", "operator"]);
        using var bob = await site.JoinAsync(Bob);
        var token = await DeviceClient.SignInAsync(site.Host, ann);
        var created = await site.CallAsync(token, HttpMethod.Post, "/api/approvals", new { title = "Deploy 4711" });
        var path = $"/api/approvals/{created.Json.GetProperty("id")}";

        created.Json.GetProperty("requester").GetString().ShouldBe("user:" + Ann);
        (await ann.CallAsync(HttpMethod.Post, path + "/approve")).Json.GetProperty("code").GetString().ShouldBe("self-approval");
        var reader = await DeviceClient.SignInAsync(site.Host, bob);
        (await site.CallAsync(reader, HttpMethod.Get, path)).Status.ShouldBe(200);
        (await site.CallAsync(reader, HttpMethod.Post, path + "/APPROVE/")).Text.ShouldContain("approvals login --allow vote");
        var voter = await DeviceClient.SignInAsync(site.Host, bob, "vote");
        (await site.CallAsync(voter, HttpMethod.Post, path + "/approve")).Status.ShouldBe(200);
        (await site.CallAsync(token, HttpMethod.Post, path + "/collect")).Status.ShouldBe(200);

        var call = new { hook_event_name = "PreToolUse", tool_name = "Bash", tool_input = new { command = "ls" } };
        var hook = await site.CallAsync(token, HttpMethod.Post, "/api/hooks/claude-code", call);
        hook.Json.GetProperty("hookSpecificOutput").GetProperty("permissionDecision").GetString().ShouldBe("deny");
    }

    [Theory]
    [InlineData("vote", "rejected")]
    [InlineData("", "pending")]
    public async Task Preview_shows_whether_a_start_time_outlasts_the_token(string scope, string status)
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["requester", "approver"]);
        var token = await DeviceClient.SignInAsync(site.Host, ann, scope);
        var now = TimeProvider.System.GetUtcNow();

        var expiry = (await site.CallAsync(token, HttpMethod.Get, "/api/me")).Json.GetProperty("signInExpiresAt").GetDateTimeOffset();
        var body = new { title = "Deploy", notBefore = now.AddHours(12), waitsForMs = (long)(expiry - now).TotalMilliseconds };
        var preview = await site.CallAsync(token, HttpMethod.Post, "/api/approvals/preview", body);

        preview.Json.GetProperty("status").ToString().ShouldBe(status, preview.Text);
    }

    [Fact]
    public async Task Only_a_token_without_further_permissions_outlasts_a_browser_session()
    {
        await using var site = await StartAsync("sqlite", ("Auth:IdleTimeout", "01:00:00"));
        using var ann = await site.JoinAsync(Ann);
        var plain = await DeviceClient.SignInAsync(site.Host, ann);
        var voting = await DeviceClient.SignInAsync(site.Host, ann, "vote");

        site.Host.AdvanceClock(TimeSpan.FromDays(29));
        await EndsAsync(site, voting);
        (await site.CallAsync(plain, HttpMethod.Get, "/api/me")).Status.ShouldBe(200);
        site.Host.AdvanceClock(TimeSpan.FromDays(31));
        await EndsAsync(site, plain);
    }

    [Fact]
    public async Task Each_way_of_ending_a_token_reaches_a_second_node()
    {
        await using var first = await StartAsync("postgres");
        await using var second = await StartAsync(
            "sqlite", ("Database:Provider", "postgres"), ("Database:ConnectionString", first.Database.ConnectionString));
        using var olga = await first.JoinAsync("olga@example.com", ["operator"]);
        Func<string, string, BrowserClient, Task<BrowserResponse>>[] endings =
        [
            (_, token, _) => first.CallAsync(token, HttpMethod.Delete, "/api/device/token"),
            async (_, _, browser) => await SubmitAsync(
                browser, "/settings/sessions/end", ("id", $"{await first.SqlAsync("SELECT id FROM sessions ORDER BY id DESC LIMIT 1")}")),
            (name, _, _) => first.CallAsync(Operator, HttpMethod.Post, $"/api/people/{name}/sign-out"),
            (name, _, _) => SubmitAsync(olga, "/people/deactivate", ("name", name)),
            async (name, _, browser) => await SubmitAsync(browser, await first.InviteAsync(name), ("password", OtherPassword)),
            (_, _, browser) => SubmitAsync(browser, "/settings/password", ("current", Password), ("password", OtherPassword)),
        ];
        foreach (var (index, end) in endings.Index())
        {
            var name = $"user{index}@example.com";
            using var browser = await first.JoinAsync(name);
            var token = await DeviceClient.SignInAsync(first.Host, browser);
            (await second.CallAsync(token, HttpMethod.Get, "/api/me")).Status.ShouldBe(200, name);

            (await end(name, token, browser)).Status.ShouldBeLessThan(400, name);

            (await first.CallAsync(token, HttpMethod.Get, "/api/me")).Status.ShouldBe(401, name);
            await EndsAsync(second, token);
        }
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("loses a role")]
    [InlineData("is removed")]
    [InlineData("signs out of the browser")]
    public async Task Token_follows_the_provider_when_an_SSO_user(string change)
    {
        await using var sso = await OidcSite.StartAsync(new { Ann = new { email = Ann, roles = new[] { "requester", "approver" } } });
        var site = new LocalSite(sso.Service);
        using var ann = sso.Service.Visitor();
        await sso.SignInAsync(ann, "Ann");
        var token = await DeviceClient.SignInAsync(sso.Service, ann, "vote");

        sso.Provider.SetAccounts(change == "is removed" ? new { } : new { Ann = new { email = Ann, roles = new[] { "requester" } } });
        if (change == "signs out of the browser")
            await SubmitAsync(ann, "/sign-out");
        sso.Service.AdvanceClock(TimeSpan.FromMinutes(6));

        var me = await site.CallAsync(token, HttpMethod.Get, "/api/me");
        me.Status.ShouldBe(change == "is removed" ? 401 : 200);
        if (change == "loses a role")
        {
            me.Json.GetProperty("roles").GetRawText().ShouldBe("""["requester"]""");
            (await ann.GetAsync("/api/me")).Status.ShouldBe(200, "the browser must not use a refresh token that the CLI's check has used");
        }
        else
        {
            sso.Service.AdvanceClock(TimeSpan.FromMinutes(61));
            (await site.CallAsync(token, HttpMethod.Get, "/api/me")).Status.ShouldBe(401);
        }
    }

    [Fact]
    public async Task Creator_of_a_key_is_told_that_its_request_may_be_their_own_and_can_still_vote()
    {
        var site = await shared.OnAsync("sqlite");
        using var ann = await site.JoinAsync(Ann, ["approver", "operator"]);
        using var bob = await site.JoinAsync(Bob);
        var name = Unique.Name("ci");
        var created = await ann.CallAsync(HttpMethod.Post, "/api/keys", new { name, roles = new[] { "requester" } });
        var anonymous = await AskAsync(null);

        (await ann.GetAsync(anonymous)).Text.ShouldContain($"You created or own a key for {name}.");
        (await ann.GetAsync($"/api{anonymous}/vote-warning")).Text.ShouldContain($"You created or own a key for {name}.");
        (await bob.GetAsync(anonymous)).Text.ShouldNotContain("You created or own a key");
        (await ann.GetAsync(await AskAsync("user:" + Bob))).Text.ShouldNotContain("You created or own a key");
        (await ann.CallAsync(HttpMethod.Post, $"/api{anonymous}/approve")).Status.ShouldBe(200);

        async Task<string> AskAsync(string? initiator)
        {
            var key = created.Json.GetProperty("key").ToString();
            string[] approvers = ["user:" + Ann, "user:" + Bob];
            var request = await site.CallAsync(key, HttpMethod.Post, "/api/approvals", new { title = "Deploy", initiator, approvers });
            return $"/approvals/{request.Json.GetProperty("id")}";
        }
    }

    private static Task EndsAsync(LocalSite site, string token) =>
        Eventually.Async(async () => (await site.CallAsync(token, HttpMethod.Get, "/api/me")).Status == 401);
}
