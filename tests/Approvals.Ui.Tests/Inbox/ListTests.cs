using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Inbox;

[Collection(SiteCollection.Name)]
public sealed class ListTests(BrowserTestSite site)
{
    [Fact]
    public async Task Inbox_filters_and_sorts_and_keeps_both_in_its_address()
    {
        const string Zoe = "user:zoe@example.com";
        await site.AskAsync(new { title = "Alpha", approvers = new[] { Zoe }, timeoutMs = 900_000, priority = "low", tags = new { team = "core" } });
        await site.AskAsync(new { title = "Beta", approvers = new[] { Zoe }, timeoutMs = 600_000, priority = "normal", workflowId = "beta-flow" });
        await site.AskAsync(new { title = "Gamma", approvers = new[] { Zoe }, timeoutMs = 1_200_000, priority = "critical" });
        await using var zoe = await Person.SignInAsync(site, "zoe@example.com");
        var titles = zoe.Page.Locator("[data-list] [data-title]");
        await Expect(titles).ToHaveTextAsync(["Beta", "Alpha", "Gamma"]);
        await zoe.Page.GetByText("Filters", new() { Exact = true }).ClickAsync();
        await zoe.Page.GetByLabel("Sort by").SelectOptionAsync("priority");
        await Expect(titles).ToHaveTextAsync(["Gamma", "Beta", "Alpha"]);
        await Expect(zoe.Page).ToHaveURLAsync(zoe.Url + "/?sort=priority");
        await zoe.Page.Locator("select[name=priority]").SelectOptionAsync("low");
        await Expect(titles).ToHaveTextAsync(["Alpha"]);
        await zoe.Page.ReloadAsync();
        await Expect(titles).ToHaveTextAsync(["Alpha"]);
        await zoe.OpenAsync("/?workflow=beta-flow");
        await Expect(titles).ToHaveTextAsync(["Beta"]);
        await zoe.OpenAsync("/?tag=team:core");
        await Expect(titles).ToHaveTextAsync(["Alpha"]);
        await zoe.OpenAsync("/?q=gam");
        await Expect(titles).ToHaveTextAsync(["Gamma"]);
        await zoe.OpenAsync("/?q=nowhere");
        await Expect(zoe.Page.GetByText("No results")).ToBeVisibleAsync();
        await zoe.Page.GetByRole(AriaRole.Link, new() { Name = "Clear filters" }).ClickAsync();
        await Expect(titles).ToHaveCountAsync(3);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Inbox_shows_50_approvals_on_each_page()
    {
        await Task.WhenAll(Enumerable.Range(1, 60).Select(i => site.AskAsync(new { title = $"Item {i:00}", approvers = new[] { "user:moe@example.com" }, timeoutMs = 600_000 + i * 1000 })));
        await using var moe = await Person.SignInAsync(site, "moe@example.com");
        await Expect(moe.Page.Locator("[data-count]")).ToHaveTextAsync("60");
        await Expect(moe.Page.Locator("[data-waiting]")).ToHaveTextAsync("60");
        await Expect(moe.Page).ToHaveTitleAsync("(60) Inbox · Approvals");
        await moe.ApproveAsync();
        await Expect(moe.Page.Locator("[data-tally]")).ToHaveTextAsync("1 of 60 done");
        await Expect(moe.Page.Locator("[data-count], [data-waiting]")).ToHaveTextAsync(["59", "59"]);
        await moe.Page.GetByRole(AriaRole.Link, new() { Name = "Next page" }).ClickAsync();
        await Expect(moe.Page.Locator("[data-list] [data-title]")).ToHaveCountAsync(10);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Tabs_keep_their_height_when_the_list_scrolls()
    {
        await Task.WhenAll(Enumerable.Range(1, 20).Select(i => site.AskAsync(new { title = $"Row {i:00}", approvers = new[] { "user:tab@example.com" } })));
        await using var tab = await Person.SignInAsync(site, "tab@example.com");
        (await tab.Page.Locator("#queue").EvaluateAsync<bool>("queue => queue.scrollHeight > queue.clientHeight")).ShouldBeTrue("the list scrolls");
        await Expect(tab.Page.Locator("#queue").GetByRole(AriaRole.Link, new() { Name = "For me" })).ToBeInViewportAsync(new() { Ratio = 0.9f });
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Box_that_is_ticked_before_the_script_has_come_counts()
    {
        await site.AskAsync(new { title = "Ticked early", approvers = new[] { "user:early@example.com" } });
        await using var early = await Person.SignInAsync(site, "early@example.com", browser: site.Browser, path: null);
        var ticked = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await early.Page.RouteAsync("**/assets/app.*.js", async route => { await ticked.Task; await route.ContinueAsync(); });
        await early.Page.GotoAsync(early.Url, new() { WaitUntil = WaitUntilState.Commit });
        await early.Card("Ticked early").GetByRole(AriaRole.Checkbox).CheckAsync();
        ticked.SetResult();
        await early.WaitForStreamAsync();
        await Expect(early.Button("Approve selected")).ToBeVisibleAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Batch_on_the_second_page_leads_to_the_first_one_where_new_approvals_are_announced()
    {
        string[] approvers = ["user:nic@example.com"];
        await Task.WhenAll(Enumerable.Range(1, 51).Select(i => site.AskAsync(new { title = $"Many {i:00}", approvers, timeoutMs = 600_000 + i * 60_000 })));
        await using var nic = await Person.SignInAsync(site, "nic@example.com");
        await nic.Page.GetByRole(AriaRole.Link, new() { Name = "Next page" }).ClickAsync();
        await nic.Card("Many 51").GetByRole(AriaRole.Checkbox).CheckAsync();
        await nic.WaitForStreamAsync();
        await nic.Button("Approve selected").ClickAsync();
        await nic.Button("Approve 1").ClickAsync();
        await Expect(nic.Page.Locator("[data-count]")).ToHaveTextAsync("50");
        await Expect(nic.Page).ToHaveURLAsync(nic.Url + "/");
        await site.AskAsync(new { title = "Comes later", approvers });
        await Expect(nic.Button("1 new")).ToBeVisibleAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Request_that_arrives_while_a_filter_loads_is_announced()
    {
        string[] approvers = ["user:ova@example.com"];
        await site.AskAsync(new { title = "Was there", approvers });
        await using var ova = await Person.SignInAsync(site, "ova@example.com");
        await ova.WaitForStreamAsync();
        var loaded = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var arrived = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await ova.Page.RouteAsync(url => url.EndsWith("?sort=priority", StringComparison.Ordinal), HoldAsync, new() { Times = 1 });
        await ova.Page.GetByText("Filters", new() { Exact = true }).ClickAsync();
        await ova.Page.GetByLabel("Sort by").SelectOptionAsync("priority");
        await loaded.Task;

        await site.AskAsync(new { title = "Came meanwhile", approvers });
        await Expect(ova.Button("1 new").Or(ova.Card("Came meanwhile"))).ToBeVisibleAsync();
        arrived.SetResult();

        await Expect(ova.Page).ToHaveURLAsync(ova.Url + "/?sort=priority");
        await ova.Button("1 new").ClickAsync();
        await Expect(ova.Card("Came meanwhile")).ToBeVisibleAsync();

        async Task HoldAsync(IRoute route)
        {
            var outdated = await route.FetchAsync();
            loaded.SetResult();
            await arrived.Task;
            await route.FulfillAsync(new() { Response = outdated });
        }
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Invalid_filter_is_marked_and_the_list_stays()
    {
        await site.AskAsync(new { title = "Stays in sight", approvers = new[] { "user:sid@example.com" } });
        await using var sid = await Person.SignInAsync(site, "sid@example.com");
        await sid.Page.GetByLabel("Search titles").FillAsync("   ");
        await Expect(sid.Page.GetByLabel("Search titles")).ToHaveAttributeAsync("aria-invalid", "true");
        await Expect(sid.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("Search");
        await Expect(sid.Card("Stays in sight")).ToBeVisibleAsync();
        await sid.Page.GetByLabel("Search titles").FillAsync("sight");
        await Expect(sid.Page.GetByRole(AriaRole.Alert)).ToHaveCountAsync(0);
        await sid.OpenAsync("/history");
        await sid.Page.Locator(".date-range > summary").ClickAsync();
        await sid.Page.GetByLabel("From").FillAsync("2027-01-02");
        await sid.Page.GetByLabel("To", new() { Exact = true }).FillAsync("2027-01-01");
        await Expect(sid.Page.GetByLabel("To", new() { Exact = true })).ToHaveAttributeAsync("aria-invalid", "true");
        await Expect(sid.Page.GetByLabel("To", new() { Exact = true })).ToHaveValueAsync("2027-01-01");
        await Expect(sid.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("The end date is before the start date");
        await Expect(sid.Page.GetByRole(AriaRole.Heading, new() { Name = "History" })).ToBeVisibleAsync();
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData("/history", 390)]
    [InlineData("/history", 320)]
    [InlineData("/", 390)]
    [InlineData("/", 320)]
    public async Task Filters_take_one_line_on_a_phone_until_they_are_opened(string path, int width)
    {
        await using var tia = await Person.SignInAsync(site, "tia@example.com", new() { ViewportSize = new() { Width = width, Height = 780 } }, path: path);
        (await tia.Page.Locator(".filters").BoundingBoxAsync())!.Height.ShouldBeLessThan(60);
        await Expect(tia.Page.Locator("select[name=status]")).ToBeHiddenAsync();
        await tia.Page.GetByText("Filters", new() { Exact = true }).ClickAsync();
        await tia.Page.Locator("select[name=status]").SelectOptionAsync("rejected");
        await Expect(tia.Page).ToHaveURLAsync(new System.Text.RegularExpressions.Regex("status=rejected", System.Text.RegularExpressions.RegexOptions.None, TimeSpan.FromSeconds(60)));
        await Expect(tia.Page.Locator(".more-filters summary")).ToHaveTextAsync(new System.Text.RegularExpressions.Regex("Filters \\(1\\)", System.Text.RegularExpressions.RegexOptions.None, TimeSpan.FromSeconds(60)));
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData(1280)]
    [InlineData(1440)]
    public async Task Filters_of_the_history_take_one_line_on_a_desktop(int width)
    {
        await using var tia = await Person.SignInAsync(site, "tia@example.com", new() { ViewportSize = new() { Width = width, Height = 800 } }, path: "/history");
        (await tia.Page.Locator(".filters").BoundingBoxAsync())!.Height.ShouldBeLessThan(50);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task History_shows_14_rows_with_long_titles_without_scrolling()
    {
        var title = string.Join(' ', Enumerable.Repeat("A long title", 12));
        var request = new { title, approvers = new[] { "user:rowan@example.com" }, workflowId = "dense-rows" };
        await Task.WhenAll(Enumerable.Range(0, 14).Select(async _ => await site.CancelAsync(await site.AskAsync(request))));
        var desktop = new BrowserNewContextOptions { ViewportSize = new() { Width = 1280, Height = 800 } };
        await using var rowan = await Person.SignInAsync(site, "rowan@example.com", desktop, path: "/history?workflow=dense-rows");
        await Expect(rowan.Page.Locator("tbody tr").Nth(13)).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task History_finds_decided_approvals_and_downloads_them_as_CSV()
    {
        static string Today() => TimeProvider.System.GetUtcNow().ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture);
        var firstDay = Today();
        var yes = await site.AskAsync(new { title = "Historic yes", approvers = new[] { "user:ida@example.com" } }, requester: "hal@example.com");
        var open = await site.AskAsync(new { title = "Still open", approvers = new[] { "user:ida@example.com" } }, requester: "hal@example.com");
        await site.ApproveAsync(yes, "ida@example.com");
        var later = await site.AskAsync(new { title = "Historic too", approvers = new[] { "user:ida@example.com" } }, requester: "hal@example.com");
        await site.ApproveAsync(later, "ida@example.com");
        await using var hal = await Person.SignInAsync(site, "hal@example.com", path: "/history?status=approved&requester=user:hal@example.com");
        await Expect(hal.Page.Locator(".row-title")).ToHaveTextAsync(["Historic too", "Historic yes"]);
        await hal.Page.GetByLabel("Sort by").SelectOptionAsync("oldest");
        await Expect(hal.Page.Locator(".row-title")).ToHaveTextAsync(["Historic yes", "Historic too"]);
        hal.Page.Url.ShouldContain("sort=oldest");
        await hal.Page.GetByRole(AriaRole.Heading, new() { Name = "History" }).ClickAsync();
        foreach (var (key, title) in ((string, string)[])[("j", "Historic yes"), ("j", "Historic too"), ("k", "Historic yes")])
        {
            await hal.Page.Keyboard.PressAsync(key);
            await Expect(hal.Page.Locator(".row-title:focus")).ToHaveTextAsync(title);
        }

        await Expect(hal.Page.GetByText("Still open")).ToHaveCountAsync(0);
        await hal.OpenAsync($"/history?from={firstDay}&to={Today()}");
        await Expect(hal.Page.Locator(".row-title")).ToHaveTextAsync(["Historic too", "Historic yes"]);
        await hal.OpenAsync("/history?to=2020-01-01");
        await Expect(hal.Page.GetByText("No results")).ToBeVisibleAsync();
        await hal.OpenAsync("/history");
        var file = await hal.Page.RunAndWaitForDownloadAsync(() => hal.Page.GetByRole(AriaRole.Link, new() { Name = "Download CSV" }).ClickAsync());
        var csv = await File.ReadAllTextAsync(await file.PathAsync());
        csv.ShouldContain("Historic yes");
        csv.ShouldNotContain(open);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Error_page_links_to_the_inbox_and_reveals_nothing()
    {
        var secret = await site.AskAsync(new { title = "Not yours", approvers = new[] { "user:boss@example.com" } });
        await using var eve = await Person.SignInAsync(site, "eve@example.com", roles: "approver", path: null);
        foreach (var (path, status) in ((string, int)[])[("/nowhere", 404), ($"/approvals/{secret}", 404), ("/approvals/none", 404), ("/statistics", 403), ("/history.csv?priority=huge", 400)])
        {
            (await eve.Page.GotoAsync(eve.Url + path))!.Status.ShouldBe(status, path);
            await Expect(eve.Page.GetByRole(AriaRole.Link, new() { Name = "Go to inbox" })).ToBeVisibleAsync();
            (await eve.Page.ContentAsync()).ShouldNotContain("Not yours");
        }
    }

    [Fact]
    public async Task SignIn_returns_to_the_requested_page()
    {
        var options = new BrowserNewContextOptions();
        var page = await site.Windows.TakeAsync(options);
        await page.GotoAsync(site.First.Url + "/history?status=rejected");
        page.Url.ShouldContain("/sign-in?returnUrl=%2Fhistory%3Fstatus%3Drejected");
        await page.GetByLabel("Email or user name").FillAsync("jo@example.com");
        await page.GetByRole(AriaRole.Button, new() { Name = "Sign in", Exact = true }).ClickAsync();
        await Expect(page).ToHaveURLAsync(site.First.Url + "/history?status=rejected");
        await site.Windows.ReturnAsync(page, options);
    }
}
