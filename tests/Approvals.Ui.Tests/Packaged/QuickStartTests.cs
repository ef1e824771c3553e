using System.Globalization;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Packaged;

/// <summary>Sets up a team from the release files, and checks the layout and accessibility of each page on the way.</summary>
[Collection(OnAnotherSite.Name)]
[Trait("Tier", "Release")]
public sealed class QuickStartTests(SqliteTestSite site) : IDisposable
{
    private const string Password = "walnut ferry lantern";

    private readonly Installation installation = new();
    private readonly List<string> faults = [];

    public void Dispose() => installation.Dispose();

    [Fact]
    public async Task Teammate_approves_a_request_from_the_CLI_after_seven_steps()
    {
        // 1. Start the server.
        await using var server = await installation.StartArchiveAsync();
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        await using var first = await site.Browser.NewContextAsync();
        await using var second = await site.Browser.NewContextAsync();
        var (ann, bob) = (await first.NewPageAsync(), await second.NewPageAsync());

        // 2. Open the setup link.
        await ann.GotoAsync(Regex.Match(server.Output, @"http://\S+/invite/\w+", RegexOptions.None, TimeSpan.FromMinutes(1)).Value);
        await CheckAsync(ann, "setup");
        await ann.Locator("#name").FillAsync("ann@example.com");
        await ann.Locator("#password").FillAsync(Password);
        await ClickAsync(ann, "Create account");
        await Expect(ann.Locator("[data-checklist]")).ToBeVisibleAsync();
        await CheckAsync(ann, "checklist");

        // 3. Invite a teammate.
        await ann.GetByRole(AriaRole.Link, new() { Name = "Invite a person" }).ClickAsync();
        await ann.Locator("#invite-name").FillAsync("bob@example.com");
        await CheckAsync(ann, "invite");
        await ClickAsync(ann, "Create invitation link");
        var link = await ann.Locator("#new-link").InnerTextAsync();
        await CheckAsync(ann, "account");

        // 4. The teammate opens the link.
        await bob.GotoAsync(link);
        await CheckAsync(bob, "invitation");
        await bob.Locator("#password").FillAsync(Password);
        await ClickAsync(bob, "Create account");

        // 5 to 7. Sign in the CLI, request approval, and have the teammate approve.
        await SignInAndRunAsync(server, ann, bob);

        (string, string)[] pages =
        [
            ("people", "/people"), ("sessions", "/settings"), ("password", "/settings/password"), ("used-link", new Uri(link).AbsolutePath),
        ];
        foreach (var (name, path) in pages)
        {
            await ann.GotoAsync(server.Url + path);
            await CheckAsync(ann, name);
        }

        await CheckDepartureAsync(server, ann);

        await second.ClearCookiesAsync();
        await bob.GotoAsync(server.Url);
        await CheckAsync(bob, "sign-in");
        await bob.Locator("#name").FillAsync("bob@example.com");
        await bob.Locator("#password").FillAsync(Password);
        await ClickAsync(bob, "Sign in");
        await Expect(bob).ToHaveURLAsync(server.Url + "/");
        faults.ShouldBeEmpty();
    }

    [Fact]
    public async Task Teammate_approves_a_request_from_the_CLI_of_an_SSO_user()
    {
        await using var provider = new OidcProvider();
        provider.SetAccounts(new { Ann = Account("ann@example.com"), Bob = Account("bob@example.com") });
        var settings = provider.Settings.Select(setting => (setting.Key.Replace(":", "__", StringComparison.Ordinal), setting.Value));
        await using var server = await installation.StartArchiveAsync([.. settings, ("Auth__Jwt__NameClaim", "email")]);
        await provider.StartAsync(new Uri(server.Url));
        await using var first = await site.Browser.NewContextAsync();
        await using var second = await site.Browser.NewContextAsync();

        await SignInAndRunAsync(server, await AtProviderAsync(first, "Ann"), await AtProviderAsync(second, "Bob"));

        faults.ShouldBeEmpty();

        static object Account(string email) => new { email, email_verified = true, roles = new[] { "requester", "approver" } };

        async Task<IPage> AtProviderAsync(IBrowserContext browser, string login)
        {
            // The provider's own page would load a font from the internet.
            await browser.RouteAsync(url => !new Uri(url).IsLoopback, route => route.AbortAsync());
            var page = await browser.NewPageAsync();
            await page.GotoAsync(server.Url + "/sign-in/provider");
            await page.Locator("input[name=login]").FillAsync(login);
            await page.Locator("input[name=password]").FillAsync("any");
            await page.Locator("button[type=submit]").ClickAsync();
            await Expect(page).ToHaveURLAsync(server.Url + "/");
            return page;
        }
    }

    [Fact]
    public async Task Pages_for_a_forgotten_password_and_a_failed_email_are_accessible()
    {
        // Nothing listens on the mail port, so the invitation fails.
        await using var server = await Node.StartAsync(
            installation.Folder,
            ("ASPNETCORE_ENVIRONMENT", "Production"),
            ("PublicUrl", "http://approvals.example.com"),
            ("Channels__Email__Host", "127.0.0.1"),
            ("Channels__Email__Port", Ports.Free().ToString(CultureInfo.InvariantCulture)));
        await Eventually.Async(() => server.Output.Contains("/invite/", StringComparison.Ordinal));
        await using var browser = await site.Browser.NewContextAsync();
        var ann = await browser.NewPageAsync();
        await ann.GotoAsync(server.Url + "/sign-in");
        await ann.GetByRole(AriaRole.Link, new() { Name = "Forgot password?" }).ClickAsync();
        await CheckAsync(ann, "forgot-password");
        await ann.Locator("#name").FillAsync("ann@example.com");
        await ClickAsync(ann, "Email me a link");
        await Expect(ann.Locator("h1")).ToHaveTextAsync("Check your email");
        await CheckAsync(ann, "forgot-password-sent");

        await ann.GotoAsync(server.Url + Regex.Match(server.Output, @"/invite/\w+", RegexOptions.None, TimeSpan.FromMinutes(1)).Value);
        await ann.Locator("#name").FillAsync("ann@example.com");
        await ann.Locator("#password").FillAsync(Password);
        await ClickAsync(ann, "Create account");
        await ann.GetByRole(AriaRole.Link, new() { Name = "Invite a person" }).ClickAsync();
        await ann.Locator("#invite-name").FillAsync("bob@example.com");
        await ClickAsync(ann, "Send invitation");
        await Expect(ann.Locator(".notice.fault")).ToContainTextAsync("The email wasn't sent");
        await CheckAsync(ann, "invite-failed");
        faults.ShouldBeEmpty();
    }

    /// <summary>Ann signs in at a terminal and runs a command, which only Bob can approve.</summary>
    private async Task SignInAndRunAsync(ServerProcess server, IPage ann, IPage bob)
    {
        var (url, code, login) = await installation.StartLoginAsync(server);
        await ann.GotoAsync(url);
        await ann.GetByLabel("Code").FillAsync(code);
        await CheckAsync(ann, "device");
        await ClickAsync(ann, "Continue");
        await CheckAsync(ann, "device-question");
        await ClickAsync(ann, "Sign in the CLI");
        await CheckAsync(ann, "device-done");
        (await login).ShouldContain("user:ann@example.com");

        var waiting = installation.RunAsync("approvals run -- echo 'Deploy 4711'");
        await bob.Locator(".card", new() { HasText = "Deploy 4711" }).ClickAsync();
        await ann.GetByRole(AriaRole.Link, new() { Name = "My requests" }).ClickAsync();
        await ann.GetByText("Deploy 4711").First.ClickAsync();
        await Expect(ann.GetByText("Requested by").First).ToBeVisibleAsync();
        await Expect(ann.GetByRole(AriaRole.Button, new() { Name = "Approve", Exact = true })).ToHaveCountAsync(0);
        await CheckAsync(ann, "own-request");
        await ClickAsync(bob, "Approve");
        await ClickAsync(bob, "Confirm");
        (await waiting).ShouldBe("Deploy 4711\n");
        await ann.ReloadAsync();
        await CheckAsync(ann, "finished-request");
    }

    /// <summary>The pages on the way from a reset or deactivation to a request that too few people can vote on.</summary>
    private async Task CheckDepartureAsync(ServerProcess server, IPage ann)
    {
        await ann.GotoAsync(server.Url + "/people/reset?name=bob@example.com");
        await CheckAsync(ann, "reset");
        await ann.GotoAsync(server.Url + "/people/invite");
        await ann.Locator("#invite-name").FillAsync("carl@example.com");
        await ClickAsync(ann, "Create invitation link");
        await Expect(ann.Locator("#new-link")).ToBeVisibleAsync();
        foreach (var title in (string[])["Deploy 4712", "Deploy 4713"])
            await installation.RunAsync($"approvals request --title '{title}' --approver user:carl@example.com");

        await ann.GetByRole(AriaRole.Link, new() { Name = "Deactivate" }).ClickAsync();
        await ann.GetByLabel("Replace on Deploy 4713").UncheckAsync();
        await CheckAsync(ann, "deactivate");
        await ann.Locator("#replacement-entry").FillAsync("bob@example.com");
        await ann.GetByRole(AriaRole.Heading, new() { Name = "Pending requests" }).ClickAsync();
        await ClickAsync(ann, "Deactivate");
        await Expect(ann.GetByText("Replaced by")).ToBeVisibleAsync();
        await CheckAsync(ann, "replaced");
        await ann.GotoAsync(server.Url + "/?tab=all");
        await ann.Locator(".card", new() { HasText = "Too few people can vote" }).ClickAsync();
        await Expect(ann.Locator(".shortage")).ToContainTextAsync("has left or was deactivated");
        await CheckAsync(ann, "stranded");
    }

    private static Task ClickAsync(IPage page, string button) => page.GetByRole(AriaRole.Button, new() { Name = button, Exact = true }).ClickAsync();

    private async Task CheckAsync(IPage page, string name) => faults.AddRange(await page.FaultsInEveryLayoutAsync(name));
}
