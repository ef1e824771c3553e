using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Reauthentication;

/// <summary>Signing in again at a real OpenID provider, where the user signed in an hour ago.</summary>
[Trait("Tier", "Release")]
public sealed class ProviderConfirmationTests
{
    private const string First = "/sign-in/provider";
    private const string Again = "/sign-in/again/provider?returnUrl=%2Fhistory";

    private static readonly object Claims = new { roles = new[] { "operator", "approver" } };
    private static readonly object Accounts = new { Ann = Claims, Bob = Claims };

    [Fact]
    public async Task Old_sign_in_at_the_provider_is_asked_for_again()
    {
        await using var site = await OidcSite.StartAsync(Accounts, ("Auth:Oidc:ClientId", "approvals-timed"));
        using var ann = site.Service.Visitor();
        await VisitProviderAsync(site, ann, First, secondsAgo: 3600);
        (await CreateKeyAsync(ann)).Text.ShouldContain("sign-in-required");

        (await VisitProviderAsync(site, ann, First)).ShouldBeFalse("the provider still has its session");
        (await CreateKeyAsync(ann)).Text.ShouldContain("sign-in-required");

        (await VisitProviderAsync(site, ann, Again)).ShouldBeTrue();
        (await CreateKeyAsync(ann)).Status.ShouldBe(201);

        site.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await CreateKeyAsync(ann)).Status.ShouldBe(201, "a recheck keeps the sign-in");
        site.Service.AdvanceClock(TimeSpan.FromMinutes(12));
        (await CreateKeyAsync(ann)).Status.ShouldBe(403, "a recheck is not a sign-in");
    }

    [Fact]
    public async Task Session_without_auth_time_administers_but_must_sign_in_again_for_a_policy_and_keeps_its_tokens()
    {
        await using var site = await OidcSite.StartAsync(Accounts);
        using var ann = site.Service.Visitor();
        using var program = site.Service.Visitor();
        await VisitProviderAsync(site, ann, First, secondsAgo: 3600);
        var policy = new { approvers = new[] { "user:ann" }, maxSignInAgeMs = 300_000 };
        var saved = await ann.CallAsync(HttpMethod.Put, "/api/policies/deploy", policy);
        saved.Status.ShouldBe(201);
        saved.Text.ShouldNotContain("auth_time", customMessage: "the provider advertises the claim, and sends it on request");
        var token = ("Authorization", "Bearer " + await DeviceClient.SignInAsync(site.Service, ann, "vote"));
        using var body = System.Net.Http.Json.JsonContent.Create(new { title = "Deploy", policy = "deploy" });
        var request = await program.SendAsync(HttpMethod.Post, "/api/approvals", body, ("Authorization", "Bearer " + LocalSite.Operator));
        var approve = $"/api/approvals/{request.Json.GetProperty("id")}/approve";
        (await ann.CallAsync(HttpMethod.Post, approve)).Text.ShouldContain("sign-in-required");

        (await VisitProviderAsync(site, ann, Again)).ShouldBeTrue();

        (await program.SendAsync(HttpMethod.Post, approve, null, token)).Text.ShouldContain("sign-in-required");
        var vote = (await ann.CallAsync(HttpMethod.Post, approve)).Json.GetProperty("votes")[0];
        vote.GetProperty("signIn").GetProperty("method").GetString().ShouldBe("sso");
        site.Service.AdvanceClock(TimeSpan.FromMinutes(57));
        (await program.GetAsync("/api/me", token)).Status.ShouldBe(200, "the token is still rechecked through its browser session");
    }

    [Fact]
    public async Task Confirmation_prompts_even_if_the_sign_in_is_within_max_age()
    {
        await using var site = await OidcSite.StartAsync(Accounts);
        using var ann = site.Service.Visitor();
        await VisitProviderAsync(site, ann, First);

        (await VisitProviderAsync(site, ann, Again)).ShouldBeTrue();
    }

    [Fact]
    public async Task Another_account_gets_a_new_session()
    {
        await using var site = await OidcSite.StartAsync(Accounts);
        using var ann = site.Service.Visitor();
        await VisitProviderAsync(site, ann, First);
        var cookie = "approvals=" + ann.Cookies.GetAllCookies()["approvals"]!.Value;
        using var withoutProviderSession = site.Service.Visitor();
        withoutProviderSession.Cookies.SetCookies(site.Service.Url, cookie);

        await VisitProviderAsync(site, withoutProviderSession, Again, login: "Bob");

        (await withoutProviderSession.GetAsync("/api/me")).Json.GetProperty("principal").GetString().ShouldBe("user:bob");
        (await ann.GetAsync("/api/me")).Status.ShouldBe(401);
    }

    private static Task<BrowserResponse> CreateKeyAsync(BrowserClient browser) =>
        browser.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci" });

    /// <returns>True if the provider showed its sign-in page.</returns>
    private static async Task<bool> VisitProviderAsync(
        OidcSite site, BrowserClient browser, string path, int secondsAgo = 0, string login = "Ann")
    {
        var wasAsked = false;
        var next = new Uri((await browser.GetAsync(path)).Header("Location")!);
        while (next.Port != site.Service.Url.Port)
        {
            var asks = next.AbsolutePath.StartsWith("/interaction/", StringComparison.Ordinal);
            wasAsked |= asks;
            var query = asks ? FormattableString.Invariant($"?login={login}&secondsAgo={secondsAgo}") : "";
            var response = await browser.GetAsync(next.AbsoluteUri + query);
            next = new Uri(next, response.Header("Location").ShouldNotBeNull(response.Text));
        }

        (await browser.GetAsync(next.AbsoluteUri)).Header("Location").ShouldBe(path == Again ? "/history" : "/");
        return wasAsked;
    }
}
