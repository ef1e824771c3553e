using System.Globalization;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Reauthentication;

/// <summary>Signing in again keeps what was typed, and then completes the action.</summary>
[Trait("Tier", "Release")]
public sealed class SignInAgainTests(SignInAgainTests.SiteWithClock site) : IClassFixture<SignInAgainTests.SiteWithClock>, IDisposable
{
    private const string Password = "walnut ferry lantern";

    public void Dispose() => site.SetClock(minutes: 0);

    [Fact]
    public async Task Vote_asks_in_a_dialog_and_keeps_its_comment_when_the_dialog_is_closed()
    {
        await site.PutPolicyAsync("strict", new { approvers = new[] { "user:kim@example.com" }, maxSignInAgeMs = 300_000 });
        var id = await site.AskAsync(new { title = "Rotate keys", policy = "strict" });
        site.SetClock(minutes: -6);
        await using var kim = await Person.SignInAsync(site, "kim@example.com", path: null);
        site.SetClock(minutes: 0);
        await kim.OpenAsync($"/approvals/{id}");
        await kim.Button("Approve").ClickAsync();
        await kim.Comment.FillAsync("Checked twice");
        await kim.Button("Confirm").ClickAsync();

        var dialog = kim.Page.Locator("#sign-in-again");
        await Expect(dialog.Locator(".primary")).ToBeFocusedAsync();
        await kim.Page.Keyboard.PressAsync("Escape");
        await Expect(kim.Page.Locator("[data-announce]")).ToContainTextAsync("Nothing was submitted");
        (await site.ReadAsync(id)).GetProperty("votes").GetArrayLength().ShouldBe(0);

        await kim.Button("Confirm").ClickAsync();
        await dialog.Locator(".primary").ClickAsync();
        await Expect(kim.Page.Locator("#request .pill")).ToHaveTextAsync("Approved");
        (await site.ReadAsync(id)).GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("Checked twice");
        kim.Complaints.ShouldBeEmpty();
    }

    [Theory]
    [InlineData("with-script", true)]
    [InlineData("without-script", false)]
    public async Task Policy_is_saved_after_the_password(string name, bool hasScript)
    {
        var invitation = await site.OperateAsync("/api/invitations", new { name = $"{name}@example.com", roles = new[] { "operator" } });
        await using var browser = await site.Browser.NewContextAsync(new() { JavaScriptEnabled = hasScript });
        var page = await browser.NewPageAsync();
        await page.GotoAsync(invitation.GetProperty("url").GetString()!);
        await EnterPasswordAsync(page, Password);
        await page.WaitForURLAsync(site.First.Url + "/");
        await SaveLateAsync(page, name);
        if (hasScript)
        {
            await Button(page, "Cancel").ClickAsync();
            await Expect(page.Locator("#stage-0")).ToHaveValueAsync("Typed before the sign-in");
            await Button(page, "Save policy").ClickAsync();
        }

        await EnterPasswordAsync(page, "not the password");
        await Expect(page.Locator("[data-fault]")).ToHaveTextAsync("Incorrect password.");
        await EnterPasswordAsync(page, Password);
        await ExpectSavedAsync(page, name);
    }

    [Theory]
    [InlineData("sso-with-script", true)]
    [InlineData("sso-without-script", false)]
    public async Task Policy_is_saved_after_signing_in_at_the_provider(string name, bool hasScript)
    {
        await using var browser = await site.Browser.NewContextAsync(new() { JavaScriptEnabled = hasScript });
        // The provider's page links to a web font.
        await browser.RouteAsync("https://**/*", route => route.AbortAsync());
        var page = await browser.NewPageAsync();
        await page.GotoAsync(site.First.Url + "/sign-in/provider");
        await SignInAtProviderAsync(page);
        await page.WaitForURLAsync(site.First.Url + "/");
        await SaveLateAsync(page, name);
        // The provider has the real time.
        site.SetClock(minutes: 0);

        var link = page.GetByRole(AriaRole.Link, new() { Name = "Confirm with SSO" });
        if (hasScript)
        {
            await link.ClickAsync();
            await SignInAtProviderAsync(page);
        }
        else
        {
            var tab = await browser.RunAndWaitForPageAsync(() => link.ClickAsync());
            await SignInAtProviderAsync(tab);
            await Expect(tab.GetByText("Close this tab")).ToBeVisibleAsync();
            await Button(page, "Continue").ClickAsync();
        }

        await ExpectSavedAsync(page, name);
    }

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static async Task EnterPasswordAsync(IPage page, string password)
    {
        await page.Locator("[type=password]").FillAsync(password);
        await page.WaitForLoadStateAsync();
        await page.Locator("[type=password]").PressAsync("Enter");
    }

    private static async Task SignInAtProviderAsync(IPage page)
    {
        await page.Locator("[name=login]").FillAsync("olga");
        await EnterPasswordAsync(page, "any");
    }

    private async Task SaveLateAsync(IPage page, string policy)
    {
        var stages = new[] { "ann", "bob" }.Select(name => new { name, rules = new[] { new { from = new[] { $"user:{name}" } } } });
        await site.PutPolicyAsync(policy, new { stages });
        await page.GotoAsync($"{site.First.Url}/policies/{policy}/edit");
        await page.Locator("#stage-box-0").ClickAsync();
        await page.Locator("#stage-0").FillAsync("Typed before the sign-in");
        site.SetClock(minutes: 11);
        await page.Locator("#stage-0").PressAsync("Enter");
        await Button(page, "Save policy").ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Confirm that it's you");
        await page.WaitForLoadStateAsync();
    }

    private async Task ExpectSavedAsync(IPage page, string policy)
    {
        await page.WaitForURLAsync(url => url.StartsWith($"{site.First.Url}/policies/{policy}?done=saved", StringComparison.Ordinal));
        await Expect(page.Locator("main")).ToContainTextAsync("Typed before the sign-in");
    }

    /// <summary>One node with every sign-in method. Tests can move its clock, but not the database's.</summary>
    public sealed class SiteWithClock : BrowserTestSite
    {
        private readonly string clock = Path.GetTempFileName();

        private OidcProvider Provider { get; } = new();

        public void SetClock(int minutes) => File.WriteAllText(clock, (minutes * 60).ToString(CultureInfo.InvariantCulture));

        public override async Task InitializeAsync()
        {
            SetClock(minutes: 0);
            await base.InitializeAsync();
            Provider.SetAccounts(new { olga = new { roles = new[] { "operator" } } });
            await Provider.StartAsync(new Uri(First.Url));
        }

        public override async Task DisposeAsync()
        {
            await base.DisposeAsync();
            await Provider.DisposeAsync();
            File.Delete(clock);
        }

        protected override async Task<(string Key, string Value)[]> NewDatabaseAsync() =>
        [
            .. await base.NewDatabaseAsync(),
            ("Testing__ClockOffsetFile", clock), ("Auth__Local__Enabled", "true"),
            .. Provider.Settings.Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value)),
        ];
    }
}
