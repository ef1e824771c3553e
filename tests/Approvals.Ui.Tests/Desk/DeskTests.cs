using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Desk;

/// <summary>Requests are decided one after another without leaving the desk.</summary>
[Collection(SiteCollection.Name)]
public sealed class DeskTests(BrowserTestSite site)
{
    private const int Requests = 10;

    [Fact]
    public async Task Ten_requests_are_decided_with_two_keys_each()
    {
        // The inputs of a routine request have defaults.
        var ids = await AskAsync("user:kira@example.com", new { name = "window", type = "choice", choices = new[] { "now", "tonight" }, required = true, @default = "now" });
        await using var kira = await Person.SignInAsync(site, "kira@example.com");
        await kira.WaitForStreamAsync();
        var presses = 0;
        for (var i = 1; i <= Requests; i++)
        {
            await IsReadyAsync(kira, i);
            foreach (var key in (string[])["a", "Control+Enter"])
            {
                await kira.Page.Keyboard.PressAsync(key);
                presses++;
            }
        }

        await AllAreApprovedAsync(ids);
        presses.ShouldBe(2 * Requests);
        await Expect(kira.Page.Locator("[data-tally]")).ToHaveTextAsync("10 of 10 done");
        kira.Complaints.ShouldBeEmpty();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Ten_requests_are_decided_on_a_phone_with_two_taps_each_after_the_first_was_opened()
    {
        var ids = await AskAsync("user:thea@example.com");
        await using var thea = await Person.SignInAsync(site, "thea@example.com", new() { ViewportSize = new() { Width = 390, Height = 780 }, HasTouch = true, IsMobile = true }, browser: site.Browser);
        await thea.WaitForStreamAsync();
        await Expect(thea.Page.Locator("#request")).ToBeHiddenAsync();
        await thea.Card("Routine 01").GetByRole(AriaRole.Link).TapAsync();
        var taps = 0;
        for (var i = 1; i <= Requests; i++)
        {
            await IsReadyAsync(thea, i);
            foreach (var button in (string[])["Approve", "Confirm"])
            {
                await Expect(thea.Button(button)).ToBeInViewportAsync(new() { Ratio = 1 });
                await thea.Button(button).TapAsync();
                taps++;
            }
        }

        await AllAreApprovedAsync(ids);
        taps.ShouldBe(2 * Requests);
        await Expect(thea.Page.Locator("[data-tally]")).ToHaveTextAsync($"{Requests} of {Requests} done");
        // Back leads to the queue, however many requests were decided since.
        await thea.Page.GetByRole(AriaRole.Link, new() { Name = "Back to list" }).TapAsync();
        await Expect(thea.Card("Routine 01")).ToBeVisibleAsync();
        await Expect(thea.Page).ToHaveURLAsync(thea.Url + "/");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Who_goes_to_the_list_before_the_vote_is_answered_stays_there()
    {
        await site.AskAsync(new { title = "Answered late", approvers = new[] { "user:tove@example.com" } });
        await using var tove = await Person.SignInAsync(site, "tove@example.com", new() { ViewportSize = new() { Width = 390, Height = 780 } }, browser: site.Browser);
        await tove.WaitForStreamAsync();
        await tove.Card("Answered late").GetByRole(AriaRole.Link).ClickAsync();
        var left = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await tove.Page.RouteAsync("**/approve", async route => { await left.Task; await route.ContinueAsync(); });
        await tove.Button("Approve").ClickAsync();
        await tove.Button("Confirm").ClickAsync();
        await tove.Page.GetByRole(AriaRole.Link, new() { Name = "Back to list" }).ClickAsync();
        await Expect(tove.Page.Locator("#request")).ToBeHiddenAsync();
        left.SetResult();
        await Expect(tove.Page.Locator("#request [data-decided]")).ToBeAttachedAsync();
        await Expect(tove.Page.Locator("#request form [aria-busy=true]")).ToHaveCountAsync(0);
        await Expect(tove.Page.Locator("#request")).ToBeHiddenAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Who_goes_to_the_list_while_the_next_request_loads_stays_there()
    {
        string[] approvers = ["user:tilde@example.com"];
        await site.AskAsync(new { title = "Comes first", approvers, timeoutMs = 600_000 });
        var next = await site.AskAsync(new { title = "Loads late", approvers, timeoutMs = 900_000 });
        await using var tilde = await Person.SignInAsync(site, "tilde@example.com", new() { ViewportSize = new() { Width = 390, Height = 780 } }, browser: site.Browser);
        await tilde.WaitForStreamAsync();
        await tilde.Card("Comes first").GetByRole(AriaRole.Link).ClickAsync();
        var left = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await tilde.Page.RouteAsync("**/approvals/" + next, async route => { await left.Task; await route.ContinueAsync(); });
        await tilde.Button("Approve").ClickAsync();
        await tilde.Page.RunAndWaitForRequestAsync(() => tilde.Button("Confirm").ClickAsync(), "**/approvals/" + next);
        await tilde.Page.GetByRole(AriaRole.Link, new() { Name = "Back to list" }).ClickAsync();
        await Expect(tilde.Page.Locator("#request")).ToBeHiddenAsync();
        left.SetResult();
        await Expect(tilde.Page.Locator("[data-after] [data-tally]")).ToHaveTextAsync("1 of 2 done");
        await Expect(tilde.Page.Locator("#request [data-decided]")).ToBeAttachedAsync();
        await Expect(tilde.Page.Locator("#request")).ToBeHiddenAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Vote_can_be_undone_from_the_next_request_until_the_request_is_decided()
    {
        string[] approvers = ["user:undine@example.com", "user:lea@example.com"];
        var first = await site.AskAsync(new { title = "Changes her mind", approvers, requireMinApprovers = 2, timeoutMs = 600_000 });
        await site.AskAsync(new { title = "Comes next", approvers, requireMinApprovers = 2, timeoutMs = 1_200_000 });
        await using var undine = await Person.SignInAsync(site, "undine@example.com");
        await undine.WaitForStreamAsync();
        await undine.ApproveAsync();
        await Expect(undine.Title).ToHaveTextAsync("Comes next");
        await undine.Button("Undo").ClickAsync();
        await Expect(undine.Title).ToHaveTextAsync("Changes her mind");
        (await site.ReadAsync(first)).GetProperty("votes").GetArrayLength().ShouldBe(0);
        await undine.ApproveAsync();
        await Expect(undine.Title).ToHaveTextAsync("Comes next");
        await Expect(undine.Button("Undo")).ToBeVisibleAsync();
        await site.ApproveAsync(first, "lea@example.com");
        await Expect(undine.Button("Undo")).ToHaveCountAsync(0);
        await Expect(undine.Title).ToHaveTextAsync("Comes next");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Reading_a_request_clears_its_notification()
    {
        object Body(string title, long timeoutMs) => new { title, approvers = new[] { "user:resi@example.com" }, notifyChannels = new[] { "in-app" }, timeoutMs };
        await site.AskAsync(Body("Read first", 600_000));
        await site.AskAsync(Body("Read later", 1_200_000));
        await using var resi = await Person.SignInAsync(site, "resi@example.com", path: null);
        await Eventually.Async(async () => await UnreadAsync(resi) == 2);
        await resi.OpenAsync("/");
        await Expect(resi.Page.Locator("[data-unread]")).ToHaveTextAsync("2");
        await resi.Card("Read later").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(resi.Page.Locator("[data-unread]")).ToHaveTextAsync("1");
        await resi.Card("Read first").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(resi.Page.Locator("#unread")).ToBeHiddenAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Queue_groups_requests_by_deadline_and_names_the_most_important_fact()
    {
        string[] approvers = ["user:quin@example.com"];
        await site.AskAsync(new { title = "Refund", approvers, timeoutMs = 6_600_000 + 30_000, context = new { amount = 2340 }, highlights = new[] { new { path = "/amount", label = "Amount", kind = "money", currency = "EUR" } } });
        await site.AskAsync(new { title = "Some day", approvers, timeoutMs = (long?)null });
        await using var quin = await Person.SignInAsync(site, "quin@example.com");
        await Expect(quin.Page.Locator(".group")).ToHaveTextAsync(["Due soon", "Later"]);
        await Expect(quin.Card("Refund")).ToContainTextAsync("2,340 EUR");
        await Expect(quin.Card("Refund").Locator("time")).ToHaveTextAsync("1 h 50 min");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData(1280, 800)]
    [InlineData(640, 400)]
    public async Task Half_of_the_height_is_left_to_read_also_when_the_page_is_zoomed_to_200_percent(int width, int height)
    {
        var id = await site.AskAsync(new { title = "Read all of it before you decide on anything here", description = string.Join("\n\n", Enumerable.Range(1, 40).Select(line => $"Line {line}.")), approvers = new[] { "user:zora@example.com", "group:security" } });
        await using var zora = await Person.SignInAsync(site, "zora@example.com", new() { ViewportSize = new() { Width = width, Height = height } }, path: $"/approvals/{id}");
        await Expect(zora.Page.Locator("html.js")).ToBeAttachedAsync();
        var free = await zora.Page.EvaluateAsync<double>(
            """
            () => {
              scrollTo(0, 300);
              const header = [...document.querySelectorAll(".ask, .ask-line")].map((part) => part.getBoundingClientRect()).find((box) => box.height);
              return document.querySelector(".bar").getBoundingClientRect().top - header.bottom;
            }
            """);
        free.ShouldBeGreaterThanOrEqualTo(height / 2.0);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Nothing_moves_while_the_desk_loads_and_while_a_question_is_asked()
    {
        await AskAsync("user:cleo.still@example.com");
        await using var cleo = await Person.SignInAsync(site, "cleo.still@example.com", path: null);
        await cleo.Page.AddInitScriptAsync("window.shift = 0; new PerformanceObserver((list) => { for (const entry of list.getEntries()) if (!entry.hadRecentInput) window.shift += entry.value; }).observe({ type: 'layout-shift', buffered: true });");
        await cleo.OpenAsync("/");
        await cleo.WaitForStreamAsync();
        await cleo.Page.Keyboard.PressAsync("a");
        await Expect(cleo.Question).ToBeVisibleAsync();
        (await cleo.Page.EvaluateAsync<double>("window.shift")).ShouldBeLessThan(0.01);
    }

    private static async Task IsReadyAsync(Person person, int number)
    {
        await Expect(person.Title).ToHaveTextAsync($"Routine {number:00}");
        await Expect(person.Page.Locator("#request:not([aria-busy])")).ToHaveCountAsync(1);
    }

    private Task AllAreApprovedAsync(string[] ids) => Eventually.Async(async () =>
    {
        foreach (var id in ids)
        {
            if ((await site.ReadAsync(id)).GetProperty("status").GetString() != "approved")
                return false;
        }

        return true;
    });

    private static async Task<int> UnreadAsync(Person person) =>
        (await (await person.Page.APIRequest.GetAsync(person.Url + "/api/notifications/count")).JsonAsync())!.Value.GetProperty("unread").GetInt32();

    private async Task<string[]> AskAsync(string approver, params object[] inputs) => await Task.WhenAll(Enumerable.Range(1, Requests).Select(
        i => site.AskAsync(new { title = $"Routine {i:00}", approvers = new[] { approver }, timeoutMs = 600_000 + i * 60_000, context = new { build = 4700 + i }, inputs })));
}
