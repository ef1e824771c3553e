using System.Collections.Specialized;
using System.Globalization;
using Approvals.Host.Operations.Commands;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Reauthentication;

/// <summary>
/// Signing in again at providers that ignore a parameter or omit <c>auth_time</c>. <see cref="ProviderConfirmationTests"/> covers a
/// certified provider.
/// </summary>
[Trait("Tier", "CI")]
public sealed class ProviderDifferenceTests(ProviderDifferenceTests.ProviderSite shared)
    : IClassFixture<ProviderDifferenceTests.ProviderSite>
{
    private const string Again = "/sign-in/again/provider?returnUrl=%2Fhistory";
    private const string OldSignIn = "your identity provider returned an old sign-in";
    private const string NotAdvertised = "The identity provider does not list auth_time";
    private const string Omitted = "The identity provider omitted auth_time";
    private const int Hour = 3600;

    private string Ann { get; } = Unique.Name("ann");

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, true)]
    public async Task Provider_that_ignores_a_max_age_of_zero_confirms_an_old_sign_in(bool honorsPrompt, bool honorsMaxAge)
    {
        var (provider, site) = (shared.Provider, shared.Site);
        using var ann = await SignInAsync(site, provider, secondsAgo: Hour);
        var prompt = await CreateKeyAsync(ann);
        prompt.Status.ShouldBe(403);
        prompt.VisibleText().ShouldNotContain(OldSignIn);

        var request = await StartConfirmationAsync(ann);
        var maxAge = int.Parse(request["max_age"]!, CultureInfo.InvariantCulture);
        var followsPrompt = honorsPrompt && request["prompt"] == "login";
        var followsMaxAge = honorsMaxAge && maxAge is > 0 and < Hour;
        provider.Claims = ClaimsOf(followsPrompt || followsMaxAge ? 0 : Hour);
        (await ScriptedProvider.AcceptAsync(ann, request)).Header("Location").ShouldBe("/history");

        (await CreateKeyAsync(ann)).Status.ShouldBe(200);
        maxAge.ShouldBeGreaterThanOrEqualTo(5, "a provider can check the age again after the redirects that follow its sign-in page");
    }

    [Fact]
    public async Task Page_reports_an_old_sign_in_until_the_provider_returns_a_new_one()
    {
        await using var provider = await ScriptedProvider.StartAsync();
        await using var site = await LocalSite.StartAsync("sqlite", provider.Settings);
        using var ann = await SignInAsync(site, provider, secondsAgo: Hour);

        await ConfirmAsync(ann, provider, secondsAgo: Hour);
        var prompt = await CreateKeyAsync(ann);
        prompt.Status.ShouldBe(403);
        prompt.VisibleText().ShouldContain(OldSignIn);
        prompt.VisibleText().ShouldContain("Sign out at the provider");

        await ConfirmAsync(ann, provider, secondsAgo: 0);
        (await CreateKeyAsync(ann)).Status.ShouldBe(200);
        site.Host.AdvanceClock(TimeSpan.FromMinutes(11));
        var later = await CreateKeyAsync(ann);
        later.Status.ShouldBe(403);
        later.VisibleText().ShouldNotContain(OldSignIn);
    }

    [Fact]
    public async Task Provider_that_rejects_the_prompt_is_asked_once_more_without_it()
    {
        var (provider, site) = (shared.Provider, shared.Site);
        using var ann = await SignInAsync(site, provider, secondsAgo: Hour);

        var denied = await ScriptedProvider.RejectAsync(ann, await StartConfirmationAsync(ann), "access_denied");
        denied.Header("Location").ShouldBe("/sign-in?failed=true");
        var rejectedTwice = await ScriptedProvider.RejectAsync(ann, await RejectPromptAsync(ann), "invalid_request");
        rejectedTwice.Header("Location").ShouldBe("/sign-in?failed=true");

        var retry = await RejectPromptAsync(ann);
        retry["prompt"].ShouldBeNull();
        retry["max_age"].ShouldNotBeNull();
        provider.Claims = ClaimsOf(secondsAgo: 0);
        (await ScriptedProvider.AcceptAsync(ann, retry)).Header("Location").ShouldBe("/history");
        (await CreateKeyAsync(ann)).Status.ShouldBe(200);
    }

    [Fact]
    public async Task Provider_that_does_not_advertise_auth_time_causes_a_warning_until_it_sends_the_claim()
    {
        await using var provider = await ScriptedProvider.StartAsync();
        provider.SupportedClaims = ["sub", "email"];
        await using var site = await LocalSite.StartAsync("sqlite", provider.Settings);

        var warnings = (await SavePolicyAsync(site)).Json.GetProperty("warnings").EnumerateArray();
        var warning = warnings.Single(item => item.GetProperty("path").GetString() == "maxSignInAgeMs");
        warning.GetProperty("code").GetString().ShouldBe("too-few-approvers");
        warning.GetRawText().ShouldContain(NotAdvertised);
        (await DoctorAsync(site, provider)).ShouldContain("deploy: " + NotAdvertised);
        var withoutAge = new { approvers = new[] { "user:" + Ann } };
        var plain = await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/plain", withoutAge);
        plain.Status.ShouldBe(201);
        plain.Text.ShouldNotContain("auth_time");

        using var ann = await SignInAsync(site, provider, secondsAgo: 0);
        (await SavePolicyAsync(site)).Text.ShouldNotContain("auth_time");
        (await DoctorAsync(site, provider)).ShouldNotContain("auth_time");
    }

    [Theory]
    [InlineData("sqlite")]
    [InlineData("postgres")]
    public async Task Provider_that_advertises_auth_time_but_omits_it_causes_a_warning_until_it_sends_the_claim(string database)
    {
        await using var provider = await ScriptedProvider.StartAsync();
        provider.SupportedClaims = ["sub", "auth_time"];
        await using var site = await LocalSite.StartAsync(database, provider.Settings);
        using var ann = await SignInAsync(site, provider, secondsAgo: null);
        (await SavePolicyAsync(site)).Text.ShouldNotContain("auth_time");

        await ConfirmAsync(ann, provider, secondsAgo: null);
        (await CreateKeyAsync(ann)).Status.ShouldBe(200);
        (await SavePolicyAsync(site)).Text.ShouldContain(Omitted);
        (await ann.TextAsync("/policies/deploy")).ShouldContain(Omitted);
        (await DoctorAsync(site, provider)).ShouldContain("deploy: " + Omitted);

        await ConfirmAsync(ann, provider, secondsAgo: 0);
        (await SavePolicyAsync(site)).Text.ShouldNotContain("auth_time");
    }

    [Fact]
    public async Task Policy_is_saved_while_the_discovery_document_is_unavailable()
    {
        await using var provider = await ScriptedProvider.StartAsync();
        var settings = provider.Settings.Where(setting => setting.Key != "Auth:Oidc:Authority").ToList();
        settings.Add(("Auth:Oidc:Authority", provider.Issuer + "/missing"));
        await using var site = await LocalSite.StartAsync("sqlite", settings.ToArray());

        (await SavePolicyAsync(site)).Text.ShouldNotContain("auth_time");
    }

    /// <param name="secondsAgo">The age of the sign-in at the provider. Null omits <c>auth_time</c>.</param>
    private Dictionary<string, object> ClaimsOf(int? secondsAgo)
    {
        var claims = new Dictionary<string, object>(StringComparer.Ordinal) { ["sub"] = Ann, ["roles"] = "operator approver" };
        if (secondsAgo is { } age)
            claims["auth_time"] = TimeProvider.System.GetUtcNow().ToUnixTimeSeconds() - age;
        return claims;
    }

    private async Task<BrowserClient> SignInAsync(LocalSite site, ScriptedProvider provider, int? secondsAgo)
    {
        provider.Claims = ClaimsOf(secondsAgo);
        var browser = site.Host.Visitor();
        (await ScriptedProvider.SignInAsync(browser)).SetCookie("approvals").ShouldNotBeNull(string.Join('\n', site.Host.Log));
        return browser;
    }

    private static async Task<NameValueCollection> StartConfirmationAsync(BrowserClient browser) =>
        ScriptedProvider.RequestOf(await browser.GetAsync(Again));

    private async Task ConfirmAsync(BrowserClient browser, ScriptedProvider provider, int? secondsAgo)
    {
        var request = await StartConfirmationAsync(browser);
        provider.Claims = ClaimsOf(secondsAgo);
        (await ScriptedProvider.AcceptAsync(browser, request)).Header("Location").ShouldBe("/history");
    }

    /// <returns>The authorization request that the server sends next.</returns>
    private static async Task<NameValueCollection> RejectPromptAsync(BrowserClient browser)
    {
        var request = await StartConfirmationAsync(browser);
        return ScriptedProvider.RequestOf(await ScriptedProvider.RejectAsync(browser, request, "invalid_request"));
    }

    private static Task<BrowserResponse> CreateKeyAsync(BrowserClient browser) =>
        LocalSite.SubmitAsync(browser, "/keys", ("name", Unique.Name("nightly")), ("roles", "requester"), ("days", "30"));

    private async Task<BrowserResponse> SavePolicyAsync(LocalSite site)
    {
        var policy = new { approvers = new[] { "user:" + Ann }, maxSignInAgeMs = 300_000 };
        var saved = await site.CallAsync(LocalSite.Operator, HttpMethod.Put, "/api/policies/deploy", policy);
        saved.Status.ShouldBeLessThan(300, saved.Text);
        return saved;
    }

    private static async Task<string> DoctorAsync(LocalSite site, ScriptedProvider provider)
    {
        (string Key, string Value)[] values =
        [
            TestLimits.Setting,
            ("Database:Provider", site.Database.Provider),
            ("Database:ConnectionString", site.Database.ConnectionString),
            .. provider.Settings,
        ];
        var settings = Settings.Read(values);
        await using var output = new StringWriter();
        await OperatorCommands.RunAsync(["doctor"], () => settings, output, output);
        return output.ToString();
    }

    /// <summary>For tests in which every token has <c>auth_time</c>, because a server remembers whether its provider omits it.</summary>
    public sealed class ProviderSite : IAsyncLifetime
    {
        public ScriptedProvider Provider { get; private set; } = null!;

        internal LocalSite Site { get; private set; } = null!;

        public async Task InitializeAsync()
        {
            Provider = await ScriptedProvider.StartAsync();
            Site = await LocalSite.StartAsync("sqlite", Provider.Settings);
        }

        public async Task DisposeAsync()
        {
            await Site.DisposeAsync();
            await Provider.DisposeAsync();
        }
    }
}
