using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Inbox;

/// <summary>Selected rows of the inbox, and the confirmation of a bulk decision.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class SelectionTests(BrowserTestSite site)
{
    [Fact]
    public async Task Keys_act_on_the_selection_and_not_on_the_row_under_the_cursor()
    {
        var ids = await AskAsync("sela@example.com");
        await using var sela = await Person.SignInAsync(site, "sela@example.com");
        await sela.WaitForStreamAsync();
        var keys = sela.Page.Keyboard;
        foreach (var key in (string[])["x", "j", "x", "j", "a"])
            await keys.PressAsync(key);
        await Expect(sela.Title).ToHaveTextAsync("Approve 2 requests?");
        await keys.PressAsync("Escape");
        await Expect(sela.Title).ToHaveTextAsync("Refund C");
        await Expect(sela.Page.Locator("[data-selected]")).ToHaveTextAsync("2 selected");

        await keys.PressAsync("r");
        await Expect(sela.Page.GetByLabel("Reason")).ToBeFocusedAsync();
        await keys.PressAsync("Escape");
        await Expect(sela.Title).ToHaveTextAsync("Refund C");

        await keys.PressAsync("a");
        await Expect(sela.Title).ToBeFocusedAsync();
        await keys.PressAsync("Control+Enter");
        await Expect(sela.Page.Locator(".batch-summary li")).ToHaveTextAsync(["Refund A: approved", "Refund B: approved"]);
        await Expect(sela.Page.Locator("[data-selected]")).ToBeHiddenAsync();
        (await site.ReadAsync(ids[2])).GetProperty("votes").GetArrayLength().ShouldBe(0);
        sela.Complaints.ShouldBeEmpty();
    }

    [Theory]
    [InlineData(1280, true, false)]
    [InlineData(1280, true, true)]
    [InlineData(390, true, false)]
    [InlineData(390, true, true)]
    [InlineData(390, false, false)]
    public async Task Back_from_the_bulk_confirmation_keeps_the_selection(int width, bool script, bool isBrowserBack)
    {
        var who = $"back-{width}-{script}-{isBrowserBack}@example.com".ToLowerInvariant();
        await AskAsync(who);
        await using var person = await Person.SignInAsync(site, who, new() { ViewportSize = new() { Width = width, Height = 780 }, JavaScriptEnabled = script });
        if (script)
            await person.WaitForStreamAsync();
        await person.Page.GetByLabel("Select Refund A").CheckAsync();
        await person.Page.GetByLabel("Select Refund C").CheckAsync();
        await person.Button("Approve selected").ClickAsync();
        await Expect(person.Button("Approve 2")).ToBeVisibleAsync();
        if (isBrowserBack)
            await person.Page.GoBackAsync();
        else
            await person.Page.GetByRole(AriaRole.Link, new() { Name = "Back", Exact = true }).ClickAsync();

        await Expect(person.Button("Approve 2")).ToBeHiddenAsync();
        await Expect(person.Page.Locator("[data-select]:checked")).ToHaveCountAsync(2);
        await person.Button("Approve selected").ClickAsync();
        await Expect(person.Page.Locator(".confirm-list a")).ToHaveTextAsync(["Refund A", "Refund C"]);
    }

    [Fact]
    public async Task Comment_that_arrives_during_the_bulk_confirmation_holds_its_request()
    {
        const string Who = "late-comment@example.com";
        await AskAsync(Who);
        await using var person = await Person.SignInAsync(site, Who);
        await person.WaitForStreamAsync();
        await person.Page.GetByLabel("Select Refund A").CheckAsync();
        await person.Page.GetByLabel("Select Refund C").CheckAsync();
        await person.Button("Approve selected").ClickAsync();
        await Expect(person.Button("Approve 2")).ToBeVisibleAsync();
        var link = await person.Page.Locator(".confirm-list a").First.GetAttributeAsync("href");

        await site.OperateAsync($"/api{link}/comments", new { text = "Wrong account" });
        await Expect(person.Page.Locator("#left-out-list")).ToContainTextAsync("Wrong account");
        await person.Button("Approve 1").ClickAsync();

        await Expect(person.Page.Locator("main")).ToContainTextAsync("1 request decided.");
        await Expect(person.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["Refund A", "Refund B"]);
    }

    [Fact]
    public async Task Bulk_confirmation_shows_the_facts_of_each_request_and_links_to_it()
    {
        await AskAsync("fay@example.com");
        await using var fay = await Person.SignInAsync(site, "fay@example.com");
        await fay.WaitForStreamAsync();
        await fay.Page.GetByLabel("Select all").CheckAsync();
        await fay.Button("Approve selected").ClickAsync();
        await Expect(fay.Page.Locator(".confirm-list li")).ToContainTextAsync(["23,400 USD", "9.99 USD", "120 USD"]);
        (await fay.ViolationsAsync("the bulk confirmation")).ShouldBeEmpty();
        await fay.Page.Locator(".confirm-list").GetByRole(AriaRole.Link, new() { Name = "Refund B" }).ClickAsync();
        await Expect(fay.Title).ToHaveTextAsync("Refund B");
        await Expect(fay.Page.Locator("[data-selected]")).ToHaveTextAsync("3 selected");
    }

    [Fact]
    public async Task Bulk_confirmation_shows_a_short_command_and_sets_a_long_request_aside()
    {
        string[] approvers = ["user:gwyn@example.com"];
        await site.AskAsync(new { title = "Clean up", approvers, context = new { command = "make clean" } });
        await site.AskAsync(new { title = "Migrate", approvers, description = new string('x', 3_000) });
        await using var gwyn = await Person.SignInAsync(site, "gwyn@example.com");
        await gwyn.WaitForStreamAsync();
        await gwyn.Page.GetByLabel("Select all").CheckAsync();
        await gwyn.Button("Approve selected").ClickAsync();
        await Expect(gwyn.Page.Locator(".confirm-list pre")).ToHaveTextAsync("make clean");
        await Expect(gwyn.Button("Approve 1")).ToBeVisibleAsync();
        (await gwyn.ViolationsAsync("the bulk confirmation with a long request")).ShouldBeEmpty();
        await gwyn.Page.GetByRole(AriaRole.Link, new() { Name = "Open to review" }).ClickAsync();
        await Expect(gwyn.Title).ToHaveTextAsync("Migrate");
    }

    /// <summary>On a narrow screen the page also contains the first request, hidden behind the list.</summary>
    [Fact]
    public async Task Key_in_a_narrow_list_opens_the_row_under_the_cursor_before_it_asks()
    {
        await AskAsync("nat@example.com");
        await using var nat = await Person.SignInAsync(site, "nat@example.com", new() { ViewportSize = new() { Width = 800, Height = 780 } });
        await nat.WaitForStreamAsync();
        await nat.Page.Keyboard.PressAsync("j");
        await nat.Page.Keyboard.PressAsync("a");
        await Expect(nat.Question).ToHaveTextAsync("Approve Refund B?");
    }

    private async Task<List<string>> AskAsync(string approver)
    {
        var ids = new List<string>();
        foreach (var (title, amount) in ((string, decimal)[])[("Refund A", 23_400m), ("Refund B", 9.99m), ("Refund C", 120m)])
        {
            ids.Add(await site.AskAsync(new
            {
                title,
                approvers = new[] { "user:" + approver },
                timeoutMs = 600_000 * (ids.Count + 1),
                // Without the approver, this would repeat a request that another test has approved, and get a notice.
                context = new { amount, approver },
                highlights = new[] { new { label = "Amount", path = "/amount", kind = "money", currency = "USD" } },
            }));
        }

        return ids;
    }
}
