using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Embedding;

/// <summary>
/// Approval cards inside another application, in a real browser. The application has another origin and a strict Content-Security-Policy.
/// </summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class EmbedTests(BrowserTestSite site)
{
    [Fact]
    public async Task Embedded_card_lets_a_person_vote_inside_the_other_application()
    {
        var id = await site.AskAsync(new { title = "Portal <b>one</b>", description = "Because **so**.", approvers = new[] { "user:pia@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "pia@example.com");
        await using var pia = await Person.VisitAsync(site, portal);
        var page = pia.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card dialog");
        await Expect(card.GetByRole(AriaRole.Heading)).ToHaveTextAsync("Portal <b>one</b>");
        await Expect(card.Locator(".text strong")).ToHaveTextAsync("so");
        (await page.ViolationsAsync()).ShouldBeEmpty();
        await card.GetByRole(AriaRole.Button, new() { Name = "Approve", Exact = true }).ClickAsync();
        await Expect(card.GetByText("Approve “Portal <b>one</b>”?")).ToBeVisibleAsync();
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending", "the first press only asks");
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await Expect(page.Locator("#last")).ToHaveTextAsync($"approve: {id} approved");
        var approval = await site.ReadAsync(id);
        approval.GetProperty("status").GetString().ShouldBe("approved");
        approval.GetProperty("votes")[0].GetProperty("channel").GetString().ShouldBe("web");
        await Expect(card.Locator("[data-decided]")).ToContainTextAsync("Approved");
        await Expect(card.GetByRole(AriaRole.Status)).ToHaveTextAsync("Your approval was recorded. The request was approved.");
        await card.GetByRole(AriaRole.Button, new() { Name = "Close" }).ClickAsync();
        await Expect(page.Locator("#last")).ToHaveTextAsync("close: " + id);
        await Expect(page.Locator("approval-inbox").GetByText("You're all caught up.")).ToBeVisibleAsync();
        (await page.ViolationsAsync()).ShouldBeEmpty();
        pia.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Embedded_card_shows_an_error_and_keeps_the_typed_text()
    {
        var id = await site.AskAsync(new { title = "Portal two", approvers = new[] { "user:rex@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "rex@example.com");
        await using var rex = await Person.VisitAsync(site, portal);
        var page = rex.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card dialog");
        await card.GetByLabel("Comment").FillAsync("   ");
        await RejectAsync(card);
        await Expect(card.GetByRole(AriaRole.Alert)).ToContainTextAsync("blank");
        await Expect(card.GetByLabel("Comment")).ToHaveValueAsync("   ");
        await card.GetByRole(AriaRole.Button, new() { Name = "Back" }).Last.ClickAsync();
        await card.GetByLabel("Comment").FillAsync("not like this");
        await RejectAsync(card);
        await Expect(page.Locator("#last")).ToHaveTextAsync($"reject: {id} rejected");
        (await site.ReadAsync(id)).GetProperty("decision").GetProperty("reason").GetString().ShouldBe("not like this");
        rex.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Embedded_card_reads_out_that_a_vote_is_recorded_and_later_the_decision_by_others()
    {
        var id = await site.AskAsync(new { title = "Portal six", approvers = new[] { "user:ilse@example.com", "user:lea@example.com" }, requireMinApprovers = 2 });
        await using var portal = await EmbeddingApplication.StartAsync(site, "ilse@example.com");
        await using var ilse = await Person.VisitAsync(site, portal);
        var page = ilse.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card dialog");
        await ApproveAsync(card);
        await Expect(card.GetByRole(AriaRole.Status)).ToHaveTextAsync("Your approval was recorded.");
        await Expect(card.GetByRole(AriaRole.Heading)).ToBeFocusedAsync();
        await site.RetractAsync(id, "ilse@example.com");
        await Expect(card.GetByRole(AriaRole.Status)).ToBeEmptyAsync();
        await ApproveAsync(card);
        await Expect(card.GetByRole(AriaRole.Status)).ToHaveTextAsync("Your approval was recorded.");
        await site.ApproveAsync(id, "lea@example.com");
        await Expect(card.GetByRole(AriaRole.Alert)).ToContainTextAsync("Approved");
        ilse.Complaints.ShouldBeEmpty();
    }

    /// <summary>The sample application sets light colors. A dark scheme would draw light facts and filled radio buttons on them.</summary>
    [Fact]
    public async Task Embedded_card_has_the_color_scheme_of_the_inbox_that_opened_it()
    {
        await site.AskAsync(new { title = "Portal in light colors", approvers = new[] { "user:lux@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "lux@example.com");
        await using var lux = await Person.VisitAsync(site, portal);
        await lux.Page.Locator("approval-inbox button[data-open]").ClickAsync();
        await Expect(lux.Page.Locator("approval-card dialog")).ToHaveCSSAsync("color-scheme", "light");
    }

    [Fact]
    public async Task Embedded_card_refuses_a_decimal_comma()
    {
        var id = await site.AskAsync(new { title = "Portal with an amount", approvers = new[] { "user:wyn@example.com" }, inputs = new[] { new { name = "amount", type = "number" } } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "wyn@example.com");
        await using var wyn = await Person.VisitAsync(site, portal);
        var page = wyn.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card dialog");
        await card.GetByLabel("amount").FillAsync("12,5");
        await card.GetByRole(AriaRole.Button, new() { Name = "Approve", Exact = true }).ClickAsync();
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await Expect(card.GetByRole(AriaRole.Alert)).ToContainTextAsync("Must be a number, such as 12.5.");
        await card.GetByLabel("amount").FillAsync("12.5");
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
        await Expect(page.Locator("#last")).ToHaveTextAsync($"approve: {id} approved");
        (await site.ReadAsync(id)).GetProperty("decision").GetProperty("inputs").GetProperty("amount").GetDouble().ShouldBe(12.5);
    }

    [Fact]
    public async Task Embedded_card_opens_by_its_attribute_and_uses_the_font_of_the_application()
    {
        var id = await site.AskAsync(new { title = "Portal three", approvers = new[] { "user:sam@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "sam@example.com");
        await using var sam = await Person.VisitAsync(site, portal);
        var page = sam.Page;
        await page.EvaluateAsync(
            """
            (id) => {
              const card = document.createElement("approval-card");
              card.setAttribute("request-id", id);
              card.setAttribute("token-url", "/approval-token");
              document.querySelector("main").append(card);
            }
            """,
            id);
        var card = page.Locator("main > approval-card");
        await Expect(card.Locator("dialog")).ToHaveCountAsync(0);
        await card.EvaluateAsync("(card) => card.setAttribute('open', '')");
        await Expect(card.Locator("dialog")).ToBeVisibleAsync();
        await page.SetViewportSizeAsync(320, 700);
        (await page.EvaluateAsync<int>("document.documentElement.scrollWidth - innerWidth")).ShouldBeLessThanOrEqualTo(0);
        await page.Keyboard.PressAsync("Escape");
        await Expect(page.Locator("#last")).ToHaveTextAsync("close: " + id);
        (await card.GetAttributeAsync("open")).ShouldBeNull();
        await Expect(page.Locator("approval-inbox")).ToHaveCSSAsync("font-family", "Georgia, serif");
        sam.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Embedded_card_shows_decisions_of_others_at_once_and_after_Back_and_keeps_the_typed_text()
    {
        var first = await site.AskAsync(new { title = "Portal four", approvers = new[] { "user:una@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "una@example.com");
        await using var una = await Person.VisitAsync(site, portal);
        var page = una.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card dialog");
        await card.GetByLabel("Comment").FillAsync("half a remark");
        await site.CancelAsync(first);
        await Expect(card.Locator("[data-decided]")).ToContainTextAsync("Cancelled");
        await Expect(card.Locator("[data-ask], [data-verdict]")).ToHaveCountAsync(0);
        await Expect(card.GetByLabel("Comment")).ToHaveValueAsync("half a remark");
        await Expect(card.GetByRole(AriaRole.Alert)).ToContainTextAsync("Cancelled");
        await Expect(page.Locator("approval-inbox").GetByText("You're all caught up.")).ToBeAttachedAsync();
        await card.GetByRole(AriaRole.Button, new() { Name = "Close" }).ClickAsync();
        var second = await site.AskAsync(new { title = "Portal five", approvers = new[] { "user:una@example.com" } });
        await Expect(page.Locator("approval-inbox button[data-open]")).ToContainTextAsync("Portal five");
        await page.GotoAsync("about:blank");
        await site.CancelAsync(second);
        await page.GoBackAsync();
        await Expect(page.Locator("approval-inbox").GetByText("You're all caught up.")).ToBeVisibleAsync();
        una.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Embedded_card_shows_the_newest_content_when_an_older_answer_arrives_later()
    {
        var id = await site.AskAsync(new { title = "Portal seven", approvers = new[] { "user:olaf@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "olaf@example.com");
        await using var olaf = await Person.VisitAsync(site, portal);
        var page = olaf.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        var card = page.Locator("approval-card");
        await Expect(card.GetByRole(AriaRole.Heading)).ToHaveTextAsync("Portal seven");
        // Asks for the content of the card, and holds the answer back until the test calls arrive.
        await card.EvaluateAsync(
            """
            (card) => new Promise((isAnswered) => {
              const send = window.fetch;
              window.fetch = async (url, options) => {
                const answer = await send(url, options);
                if (url.includes("/embed/cards/") && !window.arrive) await new Promise((arrive) => { window.arrive = arrive; isAnswered(); });
                return answer;
              };
              window.older = card.refresh();
            })
            """);
        await site.CancelAsync(id);
        var decided = card.Locator("[data-decided]");
        await Expect(decided).ToContainTextAsync("Cancelled");
        await page.EvaluateAsync("() => { window.arrive(); return window.older; }");
        (await decided.CountAsync()).ShouldBe(1);
        olaf.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Embedded_card_works_on_a_device_whose_clock_is_wrong()
    {
        var id = await site.AskAsync(new { title = "Portal eight", approvers = new[] { "user:vera@example.com" } });
        await using var portal = await EmbeddingApplication.StartAsync(site, "vera@example.com");
        await using var vera = await Person.VisitAsync(site, portal);
        var page = vera.Page;
        // By the clock of the device the first token is good and the second one has expired. For the service it is the other way round.
        await page.EvaluateAsync(
            """
            (id) => {
              const card = document.createElement("approval-card");
              window.tokens = 0;
              card.getToken = async () => {
                if (++window.tokens === 1) return { token: "et_expired", expiresAt: "2999-01-01T00:00:00Z" };
                const { token } = await (await fetch("/approval-token", { method: "POST" })).json();
                return { token, expiresAt: "2000-01-01T00:00:00Z" };
              };
              card.setAttribute("request-id", id);
              card.setAttribute("inline", "");
              document.querySelector("main").append(card);
            }
            """,
            id);
        await ApproveAsync(page.Locator("main > approval-card"));
        await Expect(page.Locator("#last")).ToHaveTextAsync($"approve: {id} approved");
        (await page.EvaluateAsync<int>("window.tokens")).ShouldBe(2, "the second one is used for a minute");
        vera.Complaints.ShouldBeEmpty();
    }

    private static async Task ApproveAsync(ILocator card)
    {
        await card.GetByRole(AriaRole.Button, new() { Name = "Approve", Exact = true }).ClickAsync();
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
    }

    private static async Task RejectAsync(ILocator card)
    {
        await card.GetByRole(AriaRole.Button, new() { Name = "Reject", Exact = true }).ClickAsync();
        await card.GetByRole(AriaRole.Button, new() { Name = "Confirm" }).ClickAsync();
    }
}
