using System.Web;
using Approvals.Application.Callers;
using Approvals.Application.People;
using Approvals.Domain.Principals;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Http.Authentication.Tokens;
using Microsoft.Extensions.DependencyInjection;

namespace Approvals.Host.Tests.SignIn;

/// <summary>
/// Sign-in at a real OpenID Connect provider, which the OpenID Foundation has certified. Tests that change its accounts or the clock have a service of their
/// own, and one that stops the provider has its own of both.
/// </summary>
[Trait("Tier", "Release")]
public sealed class OidcSignInTests(OidcSignInTests.SharedSite shared) : IClassFixture<OidcSignInTests.SharedSite>, IDisposable
{
    private static readonly object Accounts = new { Ann = new { email = "ann@company.com", roles = new[] { "approver", "auditor" }, groups = new[] { "security" } } };

    private readonly OidcSite site = shared.Site;
    private readonly BrowserClient ann = shared.Site.Service.Visitor();

    public void Dispose()
    {
        site.Provider.SetAccounts(Accounts);
        ann.Dispose();
    }

    [Fact]
    public async Task SignIn_at_the_provider_leads_back_to_the_requested_page()
    {
        (await ann.GetAsync("/sign-in?returnUrl=/history")).Text.ShouldContain("href=\"/sign-in/provider?returnUrl=%2Fhistory\"");
        var asked = await AskAsync("/history");
        // The service sends the authorization request from server to server (RFC 9126). This provider refuses a request without PKCE.
        asked["request_uri"].ShouldNotBeNull().ShouldStartWith("urn:ietf:params:oauth:request_uri:");
        var answer = await ann.GetAsync(await site.AtProviderAsync(ann, "Ann", "/history"));
        answer.Header("Location").ShouldBe("/history");
        answer.SetCookie("approvals").ShouldNotBeNull().ShouldContain("httponly", Case.Insensitive);
        (await ann.GetAsync("/api/approvals/statistics")).Status.ShouldBe(200, "the provider says that Ann is an auditor");
    }

    [Fact]
    public async Task Vote_counts_for_the_groups_of_the_provider()
    {
        await site.SignInAsync(ann, "Ann");
        using var ci = site.Service.Visitor();
        var asked = await ci.SendAsync(
            HttpMethod.Post, "/api/approvals", System.Net.Http.Json.JsonContent.Create(new { title = "Deploy", approvers = new[] { "group:security" } }),
            ("Authorization", "Bearer " + Testing.Tokens.Create("ci@company.com", ["requester"], [])));
        var voted = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{asked.Json.GetProperty("id")}/approve");
        voted.Json.GetProperty("status").GetString().ShouldBe("approved", voted.Text);
        voted.Json.GetProperty("votes")[0].GetProperty("by").GetString().ShouldBe("user:ann", "names are folded");
    }

    [Theory]
    [InlineData("https://evil.example")]
    [InlineData("//evil.example")]
    public async Task SignIn_never_redirects_to_another_site(string returnUrl) =>
        (await ann.GetAsync(await site.AtProviderAsync(ann, "Ann", returnUrl))).Header("Location").ShouldBe("/");

    [Theory]
    [InlineData("cross-site")]
    [InlineData("same-site")]
    public async Task Link_on_another_site_leads_to_the_sign_in_page_and_not_to_the_provider(string from) =>
        (await ann.GetAsync("/sign-in/provider?returnUrl=/history", ("Sec-Fetch-Site", from))).Header("Location").ShouldBe("/sign-in?returnUrl=%2Fhistory");

    [Fact]
    public async Task SignIn_callback_of_another_browser_or_with_changed_values_is_refused()
    {
        var callback = await site.AtProviderAsync(ann, "Ann");
        using var victim = site.Service.Visitor();
        await RefusedAsync(victim, callback);
        await RefusedAsync(ann, callback.Replace("state=", "state=x", StringComparison.Ordinal));
        await RefusedAsync(ann, callback.Replace("code=", "code=x", StringComparison.Ordinal));
        await RefusedAsync(ann, "/sign-in/callback?error=access_denied&state=" + HttpUtility.UrlEncode(HttpUtility.ParseQueryString(new Uri(callback).Query)["state"]));
    }

    [Fact]
    public async Task Session_loses_a_role_five_minutes_after_the_provider_removed_it()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        own.Provider.SetAccounts(new { Ann = new { roles = new[] { "approver" } } });
        (await client.GetAsync("/api/approvals/statistics")).Status.ShouldBe(200);
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await client.GetAsync("/api/approvals/statistics")).Status.ShouldBe(403);
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        var people = own.Service.Services.GetRequiredService<IKnownPeopleStore>();
        await Testing.Eventually.Async(
            async () => await people.FindAsync(Principal.User("ann"), default) is { Rights: var rights } && rights.AsOf - rights.IssuedAt > TimeSpan.FromMinutes(5),
            because: "the rights are new and the session is not, so that a sign-out before the renewal still counts");
    }

    [Fact]
    public async Task Session_ends_when_the_provider_removes_the_account()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        own.Provider.SetAccounts(new { });
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        own.Service.AdvanceClock(TimeSpan.Zero);
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401, "the cookie is gone");
    }

    [Fact]
    public async Task Refused_refresh_token_ends_its_session_and_takes_nothing_away_elsewhere()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        var people = own.Service.Services.GetRequiredService<CallerResolver>();
        (await people.FindRightsAsync(Principal.User("ann"), default)).Groups.ShouldBe([Principal.Group("security")]);
        own.Provider.SetAccounts(new { });
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        var rights = await people.FindRightsAsync(Principal.User("ann"), default);
        rights.Groups.ShouldBe([Principal.Group("security")], "the token may only have expired");
        rights.HasLostRole.ShouldBeFalse();
    }

    [Fact]
    public async Task Refresh_asks_for_the_scopes_of_the_sign_in()
    {
        await using var own = site.StartAnother(new { Ann = new { roles = "approver", strict = true } });
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        own.Service.AdvanceClock(TimeSpan.FromMinutes(61));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(200, "without the scope openid there is no new identity token, and the session lasts an hour");
    }

    [Fact]
    public async Task Userinfo_may_be_a_signed_token()
    {
        await using var own = site.StartAnother(
            new { Ann = new { email = "ann@company.com", email_verified = true, roles = new[] { "approver" } } }, ("Auth:Jwt:NameClaim", "email"), ("Auth:Oidc:ClientId", "approvals-signed"));
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        (await client.GetAsync("/settings")).Text.ShouldContain("ann@company.com");
        own.Service.AdvanceClock(TimeSpan.FromMinutes(31));
        (await client.GetAsync("/settings")).Text.ShouldContain("ann@company.com");
    }

    [Fact]
    public async Task Sign_out_leads_to_the_provider_and_the_next_sign_in_asks_who_it_is()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        var page = await client.PostFormAsync("/sign-out", [await client.FormTokenAsync("/settings")], ("Sec-Fetch-Site", "same-origin"));
        page.Status.ShouldBe(200);
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);

        // Somebody closes the page before the provider has signed the person out: it would not ask any more.
        var asked = new Uri((await client.GetAsync("/sign-in/provider")).Header("Location")!);
        (await client.GetAsync(asked.AbsoluteUri)).Header("Location").ShouldNotBeNull().ShouldContain("/interaction/");

        var end = new Uri(System.Net.WebUtility.HtmlDecode(page.Text.Split("content=\"0; url=")[1].Split('"')[0]));
        end.AbsoluteUri.ShouldStartWith(own.Provider.Authority + "/session/end?");
        var values = HttpUtility.ParseQueryString(end.Query);
        values["id_token_hint"].ShouldNotBeNull();
        values["post_logout_redirect_uri"].ShouldBe(new Uri(own.Service.Url, "/sign-out/callback").AbsoluteUri);
        var question = await client.GetAsync(end.AbsoluteUri);
        question.Status.ShouldBe(200, question.Text);
        var back = await client.PostFormAsync(own.Provider.Authority + "/session/end/confirm", [("xsrf", question.Text.Split("name=\"xsrf\" value=\"")[1].Split('"')[0]), ("logout", "yes")]);
        var landed = await client.GetAsync(back.Header("Location").ShouldNotBeNull(back.Text));
        landed.Header("Location").ShouldBe("/sign-in");

        await own.SignInAsync(client, "Ann");
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Nodes_with_the_same_cookie_use_each_refresh_token_once()
    {
        var database = await PreparedDatabase.OnPostgresAsync();
        await using var own = site.StartAnother(new { Ann = new { roles = "approver" }, Bob = new { roles = "approver" } }, provider => BrowserTestHost.StartOn(database, provider.Settings));
        await using var second = BrowserTestHost.StartOn(database, own.Provider.Settings);
        using var annHere = own.Service.Visitor();
        using var bobHere = own.Service.Visitor();
        await own.SignInAsync(annHere, "Ann");
        await own.SignInAsync(bobHere, "Bob");
        using var annElsewhere = CopyOf(annHere);
        using var bobElsewhere = CopyOf(bobHere);
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        second.AdvanceClock(TimeSpan.FromMinutes(6));

        var answers = await Task.WhenAll(annHere.GetAsync("/api/approvals/pending"), annElsewhere.GetAsync("/api/approvals/pending"));
        answers.ShouldAllBe(answer => answer.Status == 200, "the provider ends a session when a refresh token is used twice");

        own.Provider.SetAccounts(new { Bob = new { roles = "approver", silent = true } });
        var unknown = await bobHere.GetAsync("/api/approvals/pending");
        unknown.Status.ShouldBe(200);
        unknown.SetCookie("approvals").ShouldBeNull("the provider gave a new refresh token, but did not say who Bob is");
        own.Provider.SetAccounts(new { Bob = new { roles = "approver" } });
        await RenewedAsync(bobElsewhere);

        BrowserClient CopyOf(BrowserClient browser)
        {
            var copy = second.Visitor();
            copy.Cookies.Add(second.Url, new System.Net.CookieCollection { browser.Cookies.GetCookies(own.Service.Url) });
            return copy;
        }

        static async Task RenewedAsync(BrowserClient browser)
        {
            var answer = await browser.GetAsync("/api/approvals/pending");
            answer.Status.ShouldBe(200, "the provider ends a session when a refresh token is used twice");
            answer.SetCookie("approvals").ShouldNotBeNull();
        }
    }

    [Fact]
    public async Task Session_lasts_an_hour_if_the_provider_answers_a_refresh_token_without_an_ID_token()
    {
        await using var own = site.StartAnother(new { Ann = new { roles = "approver", brief = true } });
        using var laptop = own.Service.Visitor();
        using var phone = own.Service.Visitor();
        await own.SignInAsync(laptop, "Ann");
        await own.SignInAsync(phone, "Ann");
        own.Service.AdvanceClock(TimeSpan.FromMinutes(59));
        (await laptop.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        own.Service.AdvanceClock(TimeSpan.FromMinutes(61));
        (await phone.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Embed_token_of_a_session_ends_when_the_provider_refuses_the_person_and_after_five_minutes_anyway()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        own.Service.AdvanceClock(TimeSpan.FromMinutes(4));
        var made = await client.CallAsync(HttpMethod.Post, "/api/embed-tokens", new { lifetimeMs = 3_600_000 });
        made.Status.ShouldBe(201, made.Text);
        made.Json.GetProperty("expiresAt").GetDateTimeOffset().ShouldBeLessThan(TimeProvider.System.GetUtcNow() + TimeSpan.FromMinutes(9.5));
        var authorization = ("Authorization", "Bearer " + made.Json.GetProperty("token").GetString());
        using var holder = own.Service.Visitor();
        own.Provider.SetAccounts(new { });
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await holder.GetAsync("/api/approvals/pending", authorization)).Status.ShouldBe(200, "the provider was not asked yet");
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
        (await holder.GetAsync("/api/approvals/pending", authorization)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Session_continues_for_half_an_hour_while_the_provider_is_unreachable()
    {
        await using var own = await OidcSite.StartAsync(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        await own.Provider.StopAsync();
        own.Service.AdvanceClock(TimeSpan.FromMinutes(29));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        own.Service.AdvanceClock(TimeSpan.FromMinutes(31));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Session_is_not_extended_by_a_check_at_the_provider()
    {
        await using var own = site.StartAnother(Accounts);
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        own.Service.AdvanceClock(TimeSpan.FromHours(7.9));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(200);
        own.Service.AdvanceClock(TimeSpan.FromHours(8.1));
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Name_from_the_userinfo_endpoint_stays_after_a_check_at_the_provider()
    {
        await using var own = site.StartAnother(
            new { Ann = new { email = "ann@company.com", email_verified = true, roles = new[] { "approver" } }, Nameless = new { roles = new[] { "approver" } } },
            ("Auth:Jwt:NameClaim", "email"));
        using var client = own.Service.Visitor();
        await own.SignInAsync(client, "Ann");
        (await client.GetAsync("/settings")).Text.ShouldContain("ann@company.com");
        own.Service.AdvanceClock(TimeSpan.FromMinutes(6));
        (await client.GetAsync("/settings")).Text.ShouldContain("ann@company.com");

        using var nobody = own.Service.Visitor();
        (await nobody.GetAsync(await own.AtProviderAsync(nobody, "Nameless"))).Header("Location").ShouldBe("/sign-in?failed=true");
    }

    [Theory]
    [InlineData("""{"sub":"Ann","email":"ann@company.com"}""", true)]
    [InlineData("""{"sub":"Ann"}""", false)]
    [InlineData("""{"sub":"Eve","email":"ann@company.com"}""", false)]
    [InlineData("""{"sub":"ann","email":"ann@company.com"}""", false)]
    [InlineData("""{"sub":["Ann"],"email":"ann@company.com"}""", false)]
    [InlineData("""{"sub":null,"email":"ann@company.com"}""", false)]
    [InlineData("""{"email":"ann@company.com"}""", false)]
    [InlineData("""{"sub":"Ann","email":"ann@company.com","email_verified":false}""", false)]
    [InlineData("""{"sub":"Ann","email":"ann@company.com","email_verified":"False"}""", false)]
    [InlineData("""{"sub":"Ann","email":"ann@company.com","email_verified":null}""", false)]
    [InlineData("""{"sub":"Ann","email":"ann@company.com","email_verified":"true"}""", true)]
    [InlineData("""["Ann"]""", false)]
    [InlineData("null", false)]
    public void Userinfo_of_another_subject_identifies_nobody(string user, bool named)
    {
        var token = Microsoft.IdentityModel.Tokens.Base64UrlEncoder.Encode("""{"sub":"Ann"}""");
        var claims = Approvals.Http.Authentication.SignIn.OidcSignIn.ClaimsOf(token, System.Text.Json.JsonElement.Parse(user));
        (claims is { } known && new ClaimReader(new JwtOptions { NameClaim = "email" }).Read(known) is not null).ShouldBe(named);
    }

    private async Task RefusedAsync(BrowserClient client, string callback)
    {
        var answer = await client.GetAsync(callback);
        answer.Header("Location").ShouldBe("/sign-in?failed=true");
        answer.SetCookie("approvals").ShouldBeNull();
        (await client.GetAsync("/api/approvals/pending")).Status.ShouldBe(401);
    }

    private async Task<System.Collections.Specialized.NameValueCollection> AskAsync(string returnUrl) =>
        HttpUtility.ParseQueryString(new Uri((await ann.GetAsync("/sign-in/provider?returnUrl=" + Uri.EscapeDataString(returnUrl))).Header("Location")!).Query);

    public sealed class SharedSite : IAsyncLifetime
    {
        public OidcSite Site { get; private set; } = null!;

        public async Task InitializeAsync() => Site = await OidcSite.StartAsync(Accounts);

        public async Task DisposeAsync() => await Site.DisposeAsync();
    }
}
