using System.Globalization;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using Approvals.Channels.Tests.Email;
using Approvals.Testing;
using Approvals.Ui.Tests.Layout;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Guide;

/// <summary>
/// Takes the manual's screenshots of the demo, for <c>scripts/pictures.sh</c>. It is in the release tier, because
/// <see cref="EveryPageTests"/> opens the same pages.
/// </summary>
[Collection(EmptySiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class PictureTests(BrowserTestSite site)
{
    private static string Folder =>
        Environment.GetEnvironmentVariable("APPROVALS_PICTURES") ?? Path.Combine(AppContext.BaseDirectory, "pictures");

    [Fact]
    public async Task Screenshots_of_the_manual_are_taken()
    {
        await site.AddDemoAsync();
        await using var ann = await SignInAsync("ann@example.com", "requester,approver", "security");
        var deployment = await ann.Card("Deploy storefront to production").GetAttributeAsync("data-id");
        var plan = await ann.Card("Apply Terraform run 4812").GetAttributeAsync("data-id");
        await TakeAsync(ann, "inbox", "/");
        await TakeAsync(ann, "approval", "/approvals/" + deployment);
        await TakeAsync(ann, "plan", "/approvals/" + plan);
        await TakeAsync(ann, "deployments", "/deployments");
        await TakeAsync(ann, "notifications", "/notifications");
        await TakeAsync(ann, "settings", "/settings");
        await ann.LoseSessionAsync();
        await TakeAsync(ann, "sign-in", "/sign-in");
        await using var olivia = await SignInAsync("olivia@example.com", "approver,auditor,operator", "management");
        await TakeAsync(olivia, "history", "/history");
        await TakeAsync(olivia, "statistics", "/statistics");
        await TakeAsync(olivia, "policies", "/policies");
        await TakeAsync(olivia, "cluster", "/cluster");
        await TakeAsync(olivia, "policy-editor", "/new-policy?from=deploy");
    }

    [Fact]
    public async Task Screenshot_of_an_email_is_taken()
    {
        var home = Directory.CreateTempSubdirectory("approvals-picture-");
        var email = await ReceiveEmailAsync(home.FullName);
        home.Delete(recursive: true);
        await using var browser = await site.Browser.NewContextAsync(new() { ViewportSize = new() { Width = 760, Height = 300 } });
        var page = await browser.NewPageAsync();
        await page.SetContentAsync(email.Part("text/html"));
        await SaveAsync(page, "email", isFullPage: true);
    }

    private static async Task<ReadMail> ReceiveEmailAsync(string home)
    {
        using var smtp = await MailServer.StartAsync();
        await using var server = await Node.StartAsync(
            home,
            ("PublicUrl", "https://approvals.example.com"),
            ("Channels__Email__Host", "127.0.0.1"),
            ("Channels__Email__Port", smtp.Port.ToString(CultureInfo.InvariantCulture)),
            ("Channels__Email__Security", "none"),
            ("Channels__Email__FromEmail", "approvals@example.com"));
        using var http = new HttpClient();
        var token = Tokens.Create("bob@example.com", ["requester"], []);
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", token);
        var request = new
        {
            title = "Deploy build 4711",
            approvers = (string[])["user:ann@example.com"],
            context = new { environment = "production", command = "./deploy.sh 4711" },
            notifyChannels = (string[])["email"],
        };
        using var created = await http.PostAsJsonAsync(server.Url + "/api/approvals", request);
        created.EnsureSuccessStatusCode();
        return await smtp.NextAsync();
    }

    private static async Task TakeAsync(Person person, string name, string path)
    {
        await person.OpenAsync(path);
        await Expect(person.Page.Locator("html.js")).ToBeAttachedAsync();
        await person.Page.EvaluateAsync("document.fonts.ready");
        await SaveAsync(person.Page, name, isFullPage: false);
    }

    private static async Task SaveAsync(IPage page, string name, bool isFullPage)
    {
        // The built-in guide shows the dark picture in the dark theme.
        foreach (var (scheme, theme) in ((ColorScheme, string)[])[(ColorScheme.Dark, "dark"), (ColorScheme.Light, "light")])
        {
            await page.EmulateMediaAsync(new() { ColorScheme = scheme });
            var path = Path.Combine(Folder, $"{name}-desktop-{theme}.png");
            var picture = await page.ScreenshotAsync(new() { Path = path, FullPage = isFullPage });
            picture.Length.ShouldBeGreaterThan(5_000);
        }
    }

    private Task<Person> SignInAsync(string name, string roles, string groups)
    {
        var options = new BrowserNewContextOptions
        {
            ViewportSize = new() { Width = 1280, Height = 800 },
            ReducedMotion = ReducedMotion.Reduce,
        };
        return Person.SignInAsync(site, name, options, roles: roles, groups: groups);
    }
}
