using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Guards;

/// <summary>What a real browser sends and shows after a double click and after Back.</summary>
[Trait("Tier", "Release")]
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
    public async Task Back_shows_that_a_freeze_was_lifted_and_its_form_starts_a_new_one()
    {
        await using var browser = await site.StartKeepingBrowserAsync();
        await using var olga = await Person.SignInAsync(
            site, "olga@example.com", roles: "operator", browser: browser, path: "/freezes/new");
        var page = olga.Page;
        await page.GetByLabel("Reason").FillAsync("Checkout outage");
        await olga.GoAsync(olga.Button("Start freeze"));
        var list = page.Url;
        await olga.GoAsync(page.GetByRole(AriaRole.Link, new() { Name = "History" }));
        var other = await page.Context.NewPageAsync();
        await other.GotoAsync(list);
        await other.GetByRole(AriaRole.Link, new() { Name = "Lift…" }).ClickAsync();
        await other.GetByRole(AriaRole.Button, new() { Name = "Lift freeze" }).ClickAsync();
        await Expect(other).ToHaveURLAsync(list);
        await page.BringToFrontAsync();

        await page.EvaluateAsync("history.back()");
        await page.WaitForFunctionAsync("location.pathname === '/freezes' && !document.querySelector('tbody tr, #freeze-banner')");
        await page.EvaluateAsync("history.back()");
        await page.WaitForFunctionAsync("document.querySelector('[name=reason]')?.value === 'Checkout outage'");
        await page.EvaluateAsync("document.querySelector('form.form').requestSubmit()");

        await page.WaitForFunctionAsync("location.pathname === '/freezes' && document.querySelectorAll('tbody tr').length === 1");
        await other.ReloadAsync();
        await other.GetByRole(AriaRole.Link, new() { Name = "Lift…" }).ClickAsync();
        await other.GetByRole(AriaRole.Button, new() { Name = "Lift freeze" }).ClickAsync();
        await Expect(other).ToHaveURLAsync(list);
    }

    [Fact]
    public async Task Result_of_a_vote_disappears_when_the_vote_is_retracted_in_another_tab()
    {
        string[] approvers = ["user:vera@example.com", "user:bob@example.com"];
        var id = await site.AskAsync(new { title = "Refund", approvers, requireMinApprovers = 2 });
        await using var vera = await Person.SignInAsync(site, "vera@example.com", path: $"/approvals/{id}");
        await vera.Page.Locator("[data-ask=approve]").ClickAsync();
        await vera.Page.Locator("[data-step=approve] [data-confirm]").ClickAsync();
        await Expect(vera.Page.Locator("[data-result]")).ToBeVisibleAsync();

        var other = await vera.Page.Context.NewPageAsync();
        await other.GotoAsync($"{site.First.Url}/approvals/{id}?done=approve");
        await other.Locator("[data-undo]").ClickAsync();

        await Expect(vera.Page.Locator("[data-result]")).ToHaveCountAsync(0);
        await other.CloseAsync();
    }
}
