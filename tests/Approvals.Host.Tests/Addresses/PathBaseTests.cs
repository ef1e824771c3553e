using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Addresses;

/// <summary>
/// The service runs below the path /approvals, which is also the beginning of some of its routes. The first value of a theory stands for a proxy
/// that keeps this path, the second value for a proxy that removes it.
/// </summary>
[Trait("Tier", "CI")]
public sealed partial class PathBaseTests(PathBaseTests.Shared shared) : IClassFixture<PathBaseTests.Shared>
{
    private const string Base = "/approvals";

    private readonly BrowserTestHost site = shared.Site;

    [Theory]
    [InlineData(Base)]
    [InlineData("")]
    public async Task Links_redirects_and_cookies_contain_the_base_path(string before)
    {
        using var client = new BrowserClient(new Uri(site.Url, Base + "/"));
        var entrance = await client.GetAsync(before + "/history?q=a");
        entrance.Header("Location").ShouldBe("/approvals/sign-in?returnUrl=%2Fapprovals%2Fhistory%3Fq%3Da");
        var form = await client.GetAsync("/approvals/sign-in?returnUrl=%2Fapprovals%2Fhistory");
        form.SetCookie("approvals-form")!.ShouldContain("path=/approvals;");
        var token = TokenValue().Match(form.Text).Groups["token"].Value;
        var signedIn = await client.PostFormAsync(
            "/approvals/sign-in", [(BrowserClient.TokenField, token), ("name", "ann@company.com"), ("roles", "requester, approver, auditor, operator"), ("groups", ""), ("returnUrl", "/approvals/history")],
            ("Sec-Fetch-Site", "same-origin"));
        signedIn.Status.ShouldBe(303, signedIn.Text);
        signedIn.Header("Location").ShouldBe("/approvals/history");
        signedIn.SetCookie("approvals")!.ShouldContain("path=/approvals;");
        var cookies = client.Cookies.GetCookieHeader(new Uri(site.Url, Base + "/"));
        var bearer = ("Authorization", "Bearer " + Testing.Tokens.Create("ann@company.com", ["requester", "approver"], []));
        var asked = await client.SendAsync(HttpMethod.Post, before + "/api/approvals", System.Net.Http.Json.JsonContent.Create(new { title = "Deploy", workflowId = "w", tags = new { a = "b" } }), bearer);
        var id = asked.Json.GetProperty("id").GetString()!;
        asked.Header("Location").ShouldBe("/approvals/api/approvals/" + id);
        foreach (var path in new[] { "/", "/?tab=all", "/history", "/statistics", "/notifications", "/settings", "/cluster", "/sign-in", "/docs/guide/user-guide", "/docs/guide?q=vote", "/unknown", $"/approvals/{id}", $"/approvals/{id}/cancel" })
        {
            // The cookie is added here, because the client sends it only to addresses below the path, and a proxy may have removed the path.
            var page = await client.GetAsync(before + path, ("Cookie", cookies), ("Accept", "text/html"));
            page.Status.ShouldBe(path == "/unknown" ? 404 : 200, path);
            var addresses = Addresses().Matches(page.Text).Select(match => match.Groups["address"].Value).Where(address => !address.StartsWith('#')).ToList();
            addresses.ShouldNotBeEmpty();
            addresses.ShouldAllBe(address => address.StartsWith(Base + "/", StringComparison.Ordinal), path);
            page.Text.ShouldContain("data-base=\"/approvals\"");
        }
    }

    [Theory]
    [InlineData(Base)]
    [InlineData("")]
    public async Task Assets_OpenApi_document_and_problems_use_the_base_path(string before)
    {
        using var client = site.Visitor();
        var page = await client.GetAsync(before + "/sign-in");
        foreach (var asset in Addresses().Matches(page.Text).Select(match => match.Groups["address"].Value).Where(address => address.Contains("/assets/", StringComparison.Ordinal)))
        {
            var found = await client.GetAsync(before + asset[Base.Length..]);
            found.Status.ShouldBe(200, asset);
            found.Text.ShouldNotContain("\"/assets/", Case.Sensitive, "a module finds the next one beside itself");
        }

        (await client.GetAsync(before + "/openapi/v1.json")).Json.GetProperty("servers")[0].GetProperty("url").GetString().ShouldBe("http://corp.example/approvals");
        (await client.GetAsync(before + "/docs/index.html")).Status.ShouldBe(200);
        (await client.GetAsync(before + "/embed/v1.js")).Status.ShouldBe(200);
        (await client.GetAsync(before + "/health/live")).Status.ShouldBe(200);
        (await client.GetAsync(before + "/api/approvals/pending")).Json.GetProperty("type").GetString().ShouldBe("/approvals/docs/errors#unauthenticated");
        (await client.GetAsync(before + "/docs/errors")).Status.ShouldBe(200);
    }

    [Theory]
    [InlineData(Base)]
    [InlineData("")]
    public async Task Name_in_a_path_is_decoded_once(string before)
    {
        using var client = site.Visitor();
        var olga = ("Authorization", "Bearer " + Testing.Tokens.Create("olga@company.com", ["operator"], []));
        (await client.GetAsync(before + "/api/people/x%2541y/export", olga)).Json.GetProperty("person").GetString().ShouldBe("user:x%41y");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task SignIn_at_a_provider_returns_below_the_base_path()
    {
        await using var provider = new OidcProvider();
        provider.SetAccounts(new { });
        await using var service = BrowserTestHost.Start([.. provider.Settings, ("PublicUrl", "https://corp.example/approvals/")]);
        // The provider accepts only a callback address that is registered there.
        await provider.StartAsync(new Uri("https://corp.example/approvals"));
        using var client = service.Visitor();
        var away = await client.GetAsync("/approvals/sign-in/provider?returnUrl=%2Fapprovals%2Fhistory");
        away.Header("Location").ShouldNotBeNull($"{away.Status} {away.Text}").ShouldContain("request_uri=");
        away.Header("Set-Cookie")!.ShouldContain("path=/approvals/sign-in/callback");
    }

    [Fact]
    public async Task HTTPS_cookies_have_the_Secure_prefix_because_it_allows_a_path()
    {
        await using var service = BrowserTestHost.Start(("PublicUrl", "https://corp.example/approvals/"));
        using var client = service.Visitor();
        var cookie = (await client.GetAsync("/approvals/sign-in")).SetCookie("__Secure-approvals-form").ShouldNotBeNull();
        cookie.ShouldContain("path=/approvals;");
        cookie.ShouldContain("secure", Case.Insensitive);
    }

    public sealed class Shared : IAsyncLifetime
    {
        public BrowserTestHost Site { get; } = BrowserTestHost.Start(("PublicUrl", "http://corp.example/approvals/"));

        public Task InitializeAsync() => Task.CompletedTask;

        public async Task DisposeAsync() => await Site.DisposeAsync();
    }

    [GeneratedRegex("\\s(href|src|action)=\"(?<address>[^\"]*)\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Addresses();

    [GeneratedRegex("""name="__RequestVerificationToken"[^>]*value="(?<token>[^"]+)""", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex TokenValue();
}
