using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests;

/// <summary>
/// Takes the manual's screenshots of the demo, for <c>scripts/pictures.sh</c>. It is in the soak tier, because
/// <see cref="EveryPageTests"/> opens the same pages.
/// </summary>
[Collection(EmptySiteCollection.Name)]
[Trait("Tier", "Soak")]
public sealed class PictureTests(BrowserTestSite site)
{
    private static string Folder =>
        Environment.GetEnvironmentVariable("APPROVALS_PICTURES") ?? Path.Combine(AppContext.BaseDirectory, "pictures");

    [Fact]
    public async Task Screenshots_of_the_manual_are_taken()
    {
        await site.AddDemoAsync();
        await using var ann = await SignInAsync("ann@example.com", "requester,approver", "security");
        var deployment = await ann.Card("./deploy.sh").GetAttributeAsync("data-id");
        var plan = await ann.Card("Apply Terraform run 4812").GetAttributeAsync("data-id");
        await TakeAsync(ann, "inbox", "/");
        await TakeAsync(ann, "approval", "/approvals/" + deployment);
        await TakeAsync(ann, "plan", "/approvals/" + plan);
        await TakeAsync(ann, "notifications", "/notifications");
        await TakeAsync(ann, "settings", "/settings");
        await ann.LoseSessionAsync();
        await TakeAsync(ann, "sign-in", "/sign-in");
        await using var olivia = await SignInAsync("olivia@example.com", "approver,auditor,operator", "management");
        await TakeAsync(olivia, "history", "/history");
        await TakeAsync(olivia, "statistics", "/statistics");
        await TakeAsync(olivia, "policies", "/policies");
        await TakeAsync(olivia, "cluster", "/cluster");
    }

    private static async Task TakeAsync(Person person, string name, string path)
    {
        await person.OpenAsync(path);
        await Expect(person.Page.Locator("html.js")).ToBeAttachedAsync();
        await person.Page.EvaluateAsync("document.fonts.ready");
        // The built-in guide shows the dark picture in the dark theme.
        foreach (var (scheme, theme) in ((ColorScheme, string)[])[(ColorScheme.Dark, "dark"), (ColorScheme.Light, "light")])
        {
            await person.Page.EmulateMediaAsync(new() { ColorScheme = scheme });
            var picture = await person.Page.ScreenshotAsync(new() { Path = Path.Combine(Folder, $"{name}-desktop-{theme}.png") });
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
