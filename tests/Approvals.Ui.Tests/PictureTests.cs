using Approvals.Host.Demo;
using Approvals.Http.Authentication.Tokens;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests;

/// <summary>
/// Takes the screenshots for the documentation, for <c>scripts/pictures.sh</c>, of the requests of <c>./run --demo</c>. It is in the soak tier, because
/// <see cref="LookTests"/> opens the same pages.
/// </summary>
[Collection(EmptySiteCollection.Name)]
[Trait("Tier", "Soak")]
public sealed class PictureTests(BrowserTestSite site)
{
    /// <summary>By name and address, for an approver.</summary>
    private static readonly (string Name, string Path)[] Pages =
        [("inbox", "/"), ("notifications", "/notifications"), ("settings", "/settings"), ("sign-in", "/sign-in"), ("empty", "/?q=nowhere"), ("not-found", "/nowhere")];

    private static readonly (string Name, string Path)[] PagesOfOperators = [("history", "/history"), ("statistics", "/statistics?days=7"), ("policies", "/policies"), ("cluster", "/cluster")];

    private static string Folder => Environment.GetEnvironmentVariable("APPROVALS_PICTURES") ?? Path.Combine(AppContext.BaseDirectory, "pictures");

    [Fact]
    public async Task Screenshots_of_every_page_in_both_themes_on_a_desktop_and_a_phone()
    {
        using var output = new StringWriter();
        (await DemoCommand.RunAsync([DemoCommand.Verb, "--url", site.First.Url], new JwtOptions { SigningKey = System.Text.Encoding.UTF8.GetBytes(Tokens.SigningKey) }, TimeProvider.System, output, output))
            .ShouldBe(0, output.ToString());
        string refund;
        await using (var ann = await Person.SignInAsync(site, "ann@example.com"))
            refund = "/approvals/" + await ann.Card("Refund 2,340 EUR").GetAttributeAsync("data-id");
        await TakeAllAsync("ann@example.com", "requester,approver", "security", [.. Pages, ("approval", refund), ("confirm", refund + "/approve")]);
        await TakeAllAsync("olivia@example.com", "approver,auditor,operator", "management", PagesOfOperators);
    }

    private async Task TakeAllAsync(string name, string roles, string groups, (string Name, string Path)[] pages)
    {
        foreach (var scheme in (ColorScheme[])[ColorScheme.Light, ColorScheme.Dark])
        {
            foreach (var (device, width, height) in ((string, int, int)[])[("desktop", 1280, 800), ("phone", 390, 780)])
            {
                await using var person = await Person.SignInAsync(
                    site, name, new() { ColorScheme = scheme, ViewportSize = new() { Width = width, Height = height }, ReducedMotion = ReducedMotion.Reduce }, roles: roles, groups: groups);
                foreach (var (page, path) in pages)
                {
                    await person.OpenAsync(path);
                    await TakeAsync(person, Path.Combine(Folder, $"{page}-{device}-{scheme.ToString().ToLowerInvariant()}.png"));
                }
            }
        }
    }

    private static async Task TakeAsync(Person person, string path)
    {
        await Expect(person.Page.Locator("html.js")).ToBeAttachedAsync();
        var picture = await person.Page.ScreenshotAsync(new() { Path = path });
        picture.Length.ShouldBeGreaterThan(5_000);
    }
}
