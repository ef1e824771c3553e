using System.Net;
using System.Web;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.SignIn;

/// <summary>Sessions while the OpenID provider fails or sends unusable claims. <see cref="OidcSignInTests"/> covers a correct provider.</summary>
[Trait("Tier", "CI")]
public sealed class ProviderFaultTests(ProviderFaultTests.Site site) : IClassFixture<ProviderFaultTests.Site>, IDisposable
{
    private const string Inbox = "/api/approvals/pending";

    private readonly BrowserClient browser = site.Service.Visitor();

    public void Dispose()
    {
        site.Provider.RefreshFaults.Clear();
        site.Provider.Refreshes.Clear();
        site.Service.AdvanceClock(TimeSpan.Zero);
        browser.Dispose();
    }

    [Theory]
    [InlineData("invalid_client", 401)]
    [InlineData("server_error", 500)]
    public async Task Session_survives_a_provider_error_that_says_nothing_about_the_user(string error, int status)
    {
        await SignInAsync(error);
        site.Provider.RefreshFaults.Enqueue(ScriptedProvider.Error(error, status));
        site.Service.AdvanceClock(TimeSpan.FromMinutes(6));

        (await browser.GetAsync(Inbox)).Status.ShouldBe(200);
        site.Provider.Refreshes.Count.ShouldBe(1);
        site.Service.Log.ShouldContain(line => line.Contains("Could not revalidate a session", StringComparison.Ordinal) && line.Contains($"{status}", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Refresh_is_retried_without_scopes_if_the_provider_refuses_them()
    {
        await SignInAsync("scoped");
        site.Provider.RefreshFaults.Enqueue(ScriptedProvider.Error("invalid_scope"));
        site.Service.AdvanceClock(TimeSpan.FromMinutes(6));

        (await browser.GetAsync(Inbox)).SetCookie("approvals").ShouldNotBeNull("the session was renewed");
        site.Provider.Refreshes.Select(form => form.ContainsKey("scope")).ShouldBe([true, false]);
        site.Provider.Refreshes.Select(form => form["refresh_token"].ToString()).Distinct(StringComparer.Ordinal).Count().ShouldBe(1);
    }

    [Fact]
    public async Task Session_ends_if_a_refresh_returns_another_user()
    {
        await SignInAsync("original");
        site.Provider.Claims = ApproverNamed("impostor");
        site.Service.AdvanceClock(TimeSpan.FromMinutes(6));

        (await browser.GetAsync(Inbox)).Status.ShouldBe(401);
        site.Service.AdvanceClock(TimeSpan.Zero);
        (await browser.GetAsync(Inbox)).Status.ShouldBe(401);
    }

    [Fact]
    public async Task Unverified_email_address_is_refused_with_the_reason_and_logged_once_without_its_value()
    {
        site.Provider.Claims = new(ApproverNamed("unverified"), StringComparer.Ordinal) { ["email_verified"] = false };
        for (var attempt = 0; attempt < 2; attempt++)
            (await ScriptedProvider.SignInAsync(browser)).Header("Location").ShouldBe("/sign-in?failed=true");

        (await browser.GetAsync("/sign-in?failed=true")).Text.ShouldContain("has not verified the email address");
        (await browser.GetAsync(Inbox)).Status.ShouldBe(401);
        var line = site.Service.Log.Where(line => line.Contains("has not verified", StringComparison.Ordinal)).ShouldHaveSingleItem();
        line.ShouldContain("email_verified");
        line.ShouldNotContain("unverified@example.com");
    }

    [Fact]
    public async Task ID_token_that_is_too_long_for_a_URL_is_left_out_of_the_sign_out()
    {
        site.Provider.Claims = new(ApproverNamed("verbose"), StringComparer.Ordinal) { ["padding"] = new string('x', 6_000) };
        await ScriptedProvider.SignInAsync(browser);

        var page = await browser.PostFormAsync("/sign-out", [await browser.FormTokenAsync("/settings")], ("Sec-Fetch-Site", "same-origin"));

        var next = new Uri(WebUtility.HtmlDecode(page.Text.Split("content=\"0; url=")[1].Split('"')[0]));
        next.GetLeftPart(UriPartial.Path).ShouldBe(site.Provider.Issuer + "/end");
        HttpUtility.ParseQueryString(next.Query)["client_id"].ShouldBe("approvals");
        HttpUtility.ParseQueryString(next.Query)["id_token_hint"].ShouldBeNull();
    }

    private static Dictionary<string, object> ApproverNamed(string name) =>
        new(StringComparer.Ordinal) { ["sub"] = name, ["email"] = name + "@example.com", ["email_verified"] = true, ["roles"] = "approver" };

    private async Task SignInAsync(string name)
    {
        site.Provider.Claims = ApproverNamed(name);
        (await ScriptedProvider.SignInAsync(browser)).SetCookie("approvals").ShouldNotBeNull(string.Join('\n', site.Service.Log));
    }

    public sealed class Site : IAsyncLifetime
    {
        public ScriptedProvider Provider { get; private set; } = null!;

        public BrowserTestHost Service { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Provider = await ScriptedProvider.StartAsync();
            Service = BrowserTestHost.StartIn("Production", [.. Provider.Settings, ("Auth:Jwt:NameClaim", "email")]);
        }

        public async Task DisposeAsync()
        {
            await Service.DisposeAsync();
            await Provider.DisposeAsync();
        }
    }
}
