using System.Collections.Concurrent;
using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using Xunit.Abstractions;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

/// <summary>No page keeps showing a decided approval as pending, however the user came to the page.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class CatchUpTests(BrowserTestSite site, ITestOutputHelper output)
{
    private const string ShowsDecision = """
        (id) => {
          const one = (selector) => document.querySelector(selector);
          const shown = one(`[data-review="${id}"]`);
          if (shown && (shown.dataset.status === "pending" || one("form.decide"))) return false;
          if (one("[data-list]")) return !one(`#c-${id}`) || (one(`#c-${id}`).dataset.status !== "pending" && !one(`#c-${id} input`));
          if (one("main.history")) return !!one(`#h-${id}`) || !one("[data-fresh]").hidden;
          if (one("main.told")) return [...document.querySelectorAll(`[data-of="${id}"]`)].every((item) => item.dataset.outcome || item.textContent.includes("no action needed"));
          return false;
        }
        """;

    /// <summary>
    /// A script for every page. It records when the page became visible, and when it first showed the correct status of the watched approval.
    /// </summary>
    private const string RecordTimes = $$"""
        (() => {
          const isTrue = {{ShowsDecision}};
          const look = () => { if (window.visibleAt && isTrue(sessionStorage.watched)) window.trueAt ??= Date.now(); };
          addEventListener("pageshow", () => { window.visibleAt = Date.now(); window.trueAt = undefined; look(); });
          new MutationObserver(look).observe(document, { subtree: true, childList: true, attributes: true, characterData: true });
        })()
        """;

    /// <summary>In a browser that keeps the pages it has left, and in one that loads them again; at once, because that takes less time.</summary>
    [Fact]
    public Task Page_after_Back_or_Forward_shows_a_decision_made_in_the_meantime() => Task.WhenAll(GoBackAndForwardAsync("ava@example.com", kept: true, rounds: 1), GoBackAndForwardAsync("bea@example.com", kept: false, rounds: 1));

    [Theory]
    [InlineData("avery@example.com", true)]
    [InlineData("beatrice@example.com", false)]
    public async Task Page_after_Back_or_Forward_shows_the_decision_with_measured_latency(string who, bool kept) =>
        new Latencies(await GoBackAndForwardAsync(who, kept, rounds: 3)).Print($"Back or Forward (page kept: {kept})", output.WriteLine);

    [Fact]
    public async Task Page_shows_a_decision_made_before_its_stream_opened()
    {
        await using var ned = await Person.SignInAsync(site, "ned@example.com", path: null);
        var id = await site.AskAsync(new { title = "In between", approvers = new[] { "user:ned@example.com" } });
        await Eventually.Async(async () => (await CountAsync(ned, id)) > 0);
        var tabs = new List<IPage>();
        var decided = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        foreach (var path in (string[])["/", $"/approvals/{id}", $"/approvals/{id}/reject", "/history", "/notifications"])
        {
            var tab = await ned.NewTabAsync();
            // In one half of the tabs the script loads only after the decision. In the other half the stream opens only after it.
            if (tabs.Count % 2 == 0)
            {
                await tab.RouteAsync("**/assets/app.*.js", async route => { await decided.Task; await route.ContinueAsync(); });
            }
            else
            {
                await tab.RouteWebSocketAsync(url => url.Contains("/api/stream", StringComparison.Ordinal), socket =>
                {
                    if (!decided.Task.IsCompleted)
                        _ = socket.CloseAsync();
                    else
                        socket.ConnectToServer();
                });
            }

            tabs.Add(tab);
            await tab.GotoAsync(ned.Url + path, new() { WaitUntil = WaitUntilState.Commit });
            await Expect(tab.Locator("main")).ToBeAttachedAsync();
        }

        await site.CancelAsync(id);
        decided.SetResult();
        foreach (var tab in tabs)
        {
            await Expect(tab.Locator("html[data-live]")).ToBeAttachedAsync();
            // Polls every 50 ms, because a tab in the background has no animation frames.
            await tab.WaitForFunctionAsync(ShowsDecision, id, new() { PollingInterval = 50 });
        }
    }

    [Fact]
    public Task Batch_of_50_decisions_by_a_colleague_leaves_no_card_pending() => ShowBatchAsync();

    [Fact]
    public async Task Batch_of_50_decisions_by_a_colleague_is_shown_with_measured_latency()
    {
        var took = new List<TimeSpan>();
        for (var round = 0; round < 10; round++)
            took.Add(await ShowBatchAsync());
        new Latencies(took).Print("batch of 50 decisions shown", output.WriteLine);
    }

    /// <summary>Returns the time from the answer to the colleague until no card is pending.</summary>
    private async Task<TimeSpan> ShowBatchAsync()
    {
        var asked = await Task.WhenAll(Enumerable.Range(0, 50).Select(i => site.AskAsync(new { title = $"Batch {i}", approvers = new[] { "user:gil@example.com", "user:hub@example.com" } })));
        await using var gil = await Person.SignInAsync(site, "gil@example.com", url: (await site.SecondAsync()).Url);
        await gil.WaitForStreamAsync();
        await Expect(gil.Page.Locator(".card[data-status=pending]")).ToHaveCountAsync(50);
        await gil.Page.Locator(".card [data-select]").First.CheckAsync();
        await gil.Button("Reject selected").ClickAsync();
        await gil.Page.Locator("form.confirm textarea").FillAsync("not like this");
        var requests = new ConcurrentQueue<string>();
        gil.Page.Request += (_, request) => requests.Enqueue(request.Url);
        await gil.Page.EvaluateAsync("() => new MutationObserver(() => { if (!document.querySelector('.card[data-status=pending], .card [data-select]')) window.doneAt ??= Date.now(); }).observe(document, { subtree: true, childList: true, attributes: true })");
        await site.ApproveAllAsync(asked, "hub@example.com");
        var acknowledged = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
        await gil.Page.WaitForFunctionAsync("() => window.doneAt");
        var took = TimeSpan.FromMilliseconds(await gil.Page.EvaluateAsync<double>("window.doneAt") - acknowledged);
        requests.Count(url => url.Contains("ids=", StringComparison.Ordinal)).ShouldBeLessThan(15, "not one request for each");
        // The question has lost its submit button, but it keeps the typed text.
        await Expect(gil.Page.Locator("#request button[type=submit]")).ToHaveCountAsync(0);
        await Expect(gil.Page.Locator("#request textarea")).ToHaveValueAsync("not like this");
        return took;
    }

    [Fact]
    public async Task Page_fetches_only_cards_that_may_belong_to_its_list()
    {
        var first = await site.AskAsync(new { title = "Concerns one", approvers = new[] { "group:crew" }, requireMinApprovers = 2 });
        await site.AskAsync(new { title = "Stands", approvers = new[] { "user:ulf@example.com" } });
        await using var ulf = await Person.SignInAsync(site, "ulf@example.com", groups: "crew", path: null);
        await site.ApproveAsync(first, "ulf@example.com", "crew");
        await ulf.OpenAsync("/");
        await ulf.WaitForStreamAsync();
        await Expect(ulf.Card("Concerns one")).ToHaveCountAsync(0);
        // The stream may begin with events that the page shows already. They are over when a later one has come and gone.
        var later = await site.AskAsync(new { title = "Comes and goes", approvers = new[] { "group:crew" } });
        await Expect(ulf.Button("1 new")).ToBeVisibleAsync();
        await site.CancelAsync(later);
        await Expect(ulf.Page.Locator("[data-fresh]")).ToBeHiddenAsync();
        var requests = new ConcurrentQueue<string>();
        ulf.Page.Request += (_, request) => requests.Enqueue(request.Url);
        await site.CommentAsync(first, "auditor@example.com");
        await site.CancelAsync(first);
        var second = await site.AskAsync(new { title = "Concerns two", approvers = new[] { "group:crew" } });
        await Expect(ulf.Button("1 new")).ToBeVisibleAsync();
        requests.Where(url => !url.Contains("/api/notifications/", StringComparison.Ordinal)).ShouldBe([$"{ulf.Url}/?ids={second}"]);
        await site.CancelAsync(second);
        await Expect(ulf.Page.Locator("[data-fresh]")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Decision_removes_the_buttons_of_an_open_question_and_keeps_the_typed_text()
    {
        var id = await site.AskAsync(new { title = "Typing a reason", approvers = new[] { "user:ivo@example.com" } });
        await using var ivo = await Person.SignInAsync(site, "ivo@example.com");
        await ivo.WaitForStreamAsync();
        var request = ivo.Page.Locator("#request");
        await ivo.OpenCommentBoxAsync();
        await request.Locator("#comment-text").FillAsync("a remark");
        await ivo.Button("Reject").ClickAsync();
        await ivo.Comment.FillAsync("half a reason");
        await site.CancelAsync(id);
        await Expect(request.Locator("form.decide button")).ToHaveCountAsync(0);
        await Expect(ivo.Comment).ToHaveValueAsync("half a reason");
        await Expect(ivo.Comment).ToBeFocusedAsync();
        await Expect(ivo.Page.Locator("[data-announce]")).Not.ToBeEmptyAsync();
        await Expect(request).ToContainTextAsync("Not sent.");
        await Expect(ivo.Question).ToHaveCountAsync(0);
        await Expect(request.Locator("[data-review]")).ToHaveAttributeAsync("data-status", "cancelled");
        await Expect(request.Locator("#comment-text")).ToHaveValueAsync("a remark");
        await Expect(request.Locator("[data-decided]")).ToContainTextAsync("Cancelled by");
        await Expect(ivo.Page.Locator($"#c-{id}")).ToHaveAttributeAsync("data-status", "cancelled");
    }

    [Fact]
    public async Task Action_after_a_decision_is_refused_and_the_page_shows_the_current_status()
    {
        await using var jon = await Person.SignInAsync(site, "jon@example.com", browser: site.Browser, path: null);
        // The stream is blocked, so only the response to the action can show the new status.
        await jon.Page.RouteWebSocketAsync(url => url.Contains("/api/stream", StringComparison.Ordinal), _ => { });
        var decided = await site.AskAsync(new { title = "Too late", approvers = new[] { "user:jon@example.com" } });
        var voted = await site.AskAsync(new { title = "Voted elsewhere", approvers = new[] { "user:jon@example.com", "user:lea@example.com" }, requireMinApprovers = 2 });
        foreach (var (id, changeElsewhere, says) in ((string, Func<Task>, string)[])[(decided, () => site.CancelAsync(decided), "Cancelled"), (voted, () => site.ApproveAsync(voted, "jon@example.com"), "Pending")])
        {
            await jon.OpenAsync("/");
            await jon.Page.Locator($"#c-{id} [data-title]").ClickAsync();
            var review = jon.Page.Locator("#request");
            await Expect(review.Locator($"[data-review='{id}']")).ToBeVisibleAsync();
            await jon.Button("Reject").ClickAsync();
            await jon.Comment.FillAsync("my reason");
            await changeElsewhere();
            await jon.Button("Confirm").ClickAsync();
            await Expect(review.Locator("[data-decided], .bar #decision-title")).ToContainTextAsync(says);
            await Expect(review.Locator("form.decide")).ToHaveCountAsync(0);
            await Expect(review.GetByRole(AriaRole.Alert)).ToBeVisibleAsync();
            await Expect(review).ToContainTextAsync("my reason");
            await Expect(jon.Page.Locator($"#c-{id}:is([data-status=pending]) [data-select]")).ToHaveCountAsync(0);
        }

        // Without JavaScript, the response is the new page.
        await using var bare = await Person.SignInAsync(site, "jon@example.com", new() { JavaScriptEnabled = false }, path: null);
        var last = await site.AskAsync(new { title = "Too late as well", approvers = new[] { "user:jon@example.com" } });
        await bare.OpenAsync($"/approvals/{last}/approve");
        await site.CancelAsync(last);
        await bare.Button("Confirm").ClickAsync();
        await Expect(bare.Page.Locator("[data-review]")).ToHaveAttributeAsync("data-status", "cancelled");
        await Expect(bare.Page.Locator("form.decide")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task Page_in_another_tab_shows_a_vote_although_its_connection_died_silently()
    {
        var id = await site.AskAsync(new { title = "In two tabs", approvers = new[] { "user:kai@example.com" } });
        // The clock below stays in the window.
        await using var kai = await Person.SignInAsync(site, "kai@example.com", browser: site.Browser);
        var other = await kai.NewTabAsync();
        var connections = 0;
        await other.Clock.InstallAsync();
        await other.RouteWebSocketAsync(url => url.Contains("/api/stream", StringComparison.Ordinal), socket =>
        {
            var server = socket.ConnectToServer();
            // The first connection stays open, but passes on only its first message.
            if (Interlocked.Increment(ref connections) > 1)
                return;
            var words = 0;
            server.OnMessage(frame =>
            {
                if (words++ == 0)
                    socket.Send(frame.Text!);
            });
        });
        await other.GotoAsync($"{kai.Url}/approvals/{id}");
        await Expect(other.Locator("html[data-live]")).ToBeAttachedAsync();
        await kai.Page.Locator($"#c-{id} [data-title]").ClickAsync();
        await kai.ApproveAsync();
        await Expect(kai.Page.Locator($"#c-{id}")).ToHaveAttributeAsync("data-status", "approved");
        await Expect(other.Locator("[data-review]")).ToHaveAttributeAsync("data-status", "pending");
        await other.Clock.RunForAsync(50_000);
        await Expect(other.Locator("[data-review]")).ToHaveAttributeAsync("data-status", "approved");
        await Expect(other.Locator("form.decide")).ToHaveCountAsync(0);
        connections.ShouldBeGreaterThan(1);
    }

    [Fact]
    public async Task Page_contains_the_stream_position_and_the_base_path()
    {
        var id = await site.AskAsync(new { title = "Positions", approvers = new[] { "user:ola@example.com" } });
        await using var ola = await Person.SignInAsync(site, "ola@example.com", roles: "requester,approver,auditor,operator");
        foreach (var path in (string[])["/", "/?tab=all", "/history", "/statistics", "/notifications", "/cluster", "/settings", $"/approvals/{id}", $"/approvals/{id}/approve"])
        {
            // The page is read and not shown, because both are in it before any script runs.
            var root = await ola.Page.EvaluateAsync<string?[]>(
                """
                async (path) => {
                  const answer = await fetch(path, { headers: { Accept: "text/html" } });
                  const root = new DOMParser().parseFromString(await answer.text(), "text/html").documentElement;
                  return [root.getAttribute("data-position"), root.getAttribute("data-base")];
                }
                """,
                path);
            long.Parse(root[0].ShouldNotBeNull(path), System.Globalization.CultureInfo.InvariantCulture).ShouldBeGreaterThan(0, path);
            root[1].ShouldBe("", path);
        }
    }

    /// <summary>Returns the time that each page needed to show the decision.</summary>
    private async Task<List<TimeSpan>> GoBackAndForwardAsync(string who, bool kept, int rounds)
    {
        await using var browser = kept ? await site.StartKeepingBrowserAsync() : null;
        await using var person = await Person.SignInAsync(site, who, browser: browser ?? site.Browser, path: null);
        await person.Page.AddInitScriptAsync(RecordTimes);
        var took = new List<double>();
        for (var round = 0; round < rounds; round++)
            took.AddRange(await VisitPagesAsync(person, kept));
        person.Complaints.ShouldBeEmpty();
        return took.ConvertAll(milliseconds => TimeSpan.FromMilliseconds(milliseconds));
    }

    private async Task<List<double>> VisitPagesAsync(Person person, bool kept)
    {
        var page = person.Page;
        var took = new List<double>();
        foreach (var place in (string[])["/", "/approvals/{0}", "/approvals/{0}/approve", "/?opened", "/history", "/notifications"])
        {
            var id = await site.AskAsync(new { title = "Back to " + place.Replace("{0}", "it", StringComparison.Ordinal), approvers = new[] { "user:" + person.Name } });
            // The other pages do not show the notification.
            if (place == "/notifications")
                await Eventually.Async(async () => (await CountAsync(person, id)) > 0);
            await page.GotoAsync(person.Url + string.Format(System.Globalization.CultureInfo.InvariantCulture, place, id));
            await person.WaitForStreamAsync();
            if (place == "/?opened")
            {
                await page.Locator($"#c-{id} [data-title]").ClickAsync();
                await Expect(page.Locator($"[data-review='{id}'] form.decide textarea")).ToBeVisibleAsync();
            }

            await page.EvaluateAsync("id => { sessionStorage.watched = id; window.wasHere = true; }", id);
            await page.GotoAsync(person.Url + "/settings");
            await site.CancelAsync(id);
            var back = await BackAsync(page);
            back.Kept.ShouldBe(kept, "the browser shows the page as it was left, or loads it");
            took.Add(back.Took);
            if (place is "/" or "/approvals/{0}")
                took.Add(await ForwardAsync(person, page, place));
        }

        return took;
    }

    private static async Task<(bool Kept, double Took)> BackAsync(IPage page)
    {
        await page.EvaluateAsync("setTimeout(() => history.back())");
        await Expect(page).Not.ToHaveURLAsync(new System.Text.RegularExpressions.Regex("/settings$", System.Text.RegularExpressions.RegexOptions.None, TimeSpan.FromSeconds(60)));
        await page.WaitForFunctionAsync("() => window.visibleAt && window.trueAt");
        return (await page.EvaluateAsync<bool>("window.wasHere === true"), await page.EvaluateAsync<double>("window.trueAt - window.visibleAt"));
    }

    /// <summary>
    /// Opens the page for another approval, goes back, and goes forward to the page again after the approval is decided. Returns the milliseconds
    /// until the page shows the decision.
    /// </summary>
    private async Task<double> ForwardAsync(Person person, IPage page, string place)
    {
        await page.GotoAsync(person.Url + "/settings");
        var id = await site.AskAsync(new { title = "Forward", approvers = new[] { "user:" + person.Name } });
        await page.EvaluateAsync("id => sessionStorage.watched = id", id);
        await page.GotoAsync(person.Url + (place == "/" ? "/" : "/approvals/" + id));
        await person.WaitForStreamAsync();
        await page.EvaluateAsync("setTimeout(() => history.back())");
        await Expect(page).ToHaveURLAsync(person.Url + "/settings");
        await site.CancelAsync(id);
        await page.EvaluateAsync("setTimeout(() => history.forward())");
        await Expect(page).Not.ToHaveURLAsync(person.Url + "/settings");
        await page.WaitForFunctionAsync(ShowsDecision, id);
        await page.WaitForFunctionAsync("() => window.visibleAt && window.trueAt");
        return await page.EvaluateAsync<double>("window.trueAt - window.visibleAt");
    }

    private static async Task<int> CountAsync(Person person, string id)
    {
        var answer = await person.Page.APIRequest.GetAsync(person.Url + "/api/notifications");
        return (await answer.JsonAsync())!.Value.GetProperty("items").EnumerateArray().Count(item => item.GetProperty("approvalId").GetString() == id);
    }
}
