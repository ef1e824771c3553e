using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests;

/// <summary>What a real browser sends and shows after a double click and after Back.</summary>
public sealed class FormResultTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    [Fact]
    public async Task Double_click_shows_the_new_key_and_Back_does_not_show_an_old_result()
    {
        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/keys/new");
        var page = olga.Page;
        await page.Locator("input[name=name]").FillAsync("deployer");

        await olga.Button("Create key").DblClickAsync(new() { Delay = 50 });

        await Expect(page.GetByText("Copy this key now.")).ToBeVisibleAsync();
        await olga.OpenAsync("/settings");
        await olga.GoAsync(page.Locator("form[action='/settings'] button.primary"));
        await Expect(page.Locator(".notice.done")).ToBeVisibleAsync();
        await olga.GoAsync(page.Locator("a.brand"));

        await page.GoBackAsync();

        await Expect(page.GetByRole(AriaRole.Heading, new() { Name = "Settings", Exact = true })).ToBeVisibleAsync();
        await Expect(page.Locator(".notice.done")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Freeze_that_was_lifted_in_another_tab_starts_again_after_Back()
    {
        await using var olga = await Person.SignInAsync(site, "olga@example.com", roles: "operator", path: "/freezes/new");
        var page = olga.Page;
        await page.GetByLabel("Reason").FillAsync("Checkout outage");
        await olga.GoAsync(olga.Button("Start freeze"));
        var other = await page.Context.NewPageAsync();
        await other.GotoAsync(page.Url);
        await other.GetByRole(AriaRole.Link, new() { Name = "Lift…" }).ClickAsync();
        await other.GetByRole(AriaRole.Button, new() { Name = "Lift freeze" }).ClickAsync();
        await Expect(other).ToHaveURLAsync(page.Url);
        await Expect(other.Locator("tbody tr")).ToHaveCountAsync(0);

        await page.GoBackAsync();
        await Expect(page.GetByLabel("Reason")).ToHaveValueAsync("Checkout outage");
        await olga.GoAsync(olga.Button("Start freeze"));

        await Expect(page.Locator("tbody tr")).ToHaveCountAsync(1);
    }
}
