using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Agents;

/// <summary>The requests of an agent stand together in the inbox.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class AgentTests(BrowserTestSite site)
{
    [Fact]
    public async Task Requests_of_an_agent_are_decided_with_one_selection()
    {
        await AskAsync("builder", "user:nora@example.com");
        await using var nora = await Person.SignInAsync(site, "nora@example.com");
        await Expect(nora.Page.Locator(".agent-words > p")).ToHaveTextAsync(["builder 3", "Owned by nora@example.comnightlybuild-7"]);
        await Expect(nora.Page.Locator(".agent-words .who-kind")).ToHaveAttributeAsync("aria-label", "service");
        await Expect(nora.Page.Locator(".group")).ToHaveCountAsync(2);
        (await nora.ViolationsAsync("the queue with an agent")).ShouldBeEmpty();
        var all = nora.Page.GetByLabel("Select all from builder");
        await all.CheckAsync();
        await Expect(nora.Page.Locator("[data-selected]")).ToHaveTextAsync("3 selected");
        await nora.Page.GetByLabel("Select builder 2").UncheckAsync();
        await Expect(all).ToBeCheckedAsync(new() { Indeterminate = true });
        await all.CheckAsync();
        await nora.Button("Approve selected").ClickAsync();
        await nora.Button("Approve 3").ClickAsync();
        await Expect(nora.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["By hand"]);
        await Expect(nora.Page.Locator(".agent-words")).ToHaveCountAsync(0);
    }

    /// <summary>The keys go down the page, whatever the deadlines are.</summary>
    [Fact]
    public async Task Keys_go_through_the_requests_of_an_agent_before_the_next_group()
    {
        await AskAsync("tester", "user:olga@example.com");
        await using var olga = await Person.SignInAsync(site, "olga@example.com");
        await olga.WaitForStreamAsync();
        foreach (var title in (string[])["tester 1", "tester 2", "tester 3", "By hand"])
        {
            await Expect(olga.Title).ToContainTextAsync(title);
            await olga.Page.Keyboard.PressAsync("a");
            await Expect(olga.Question).ToBeVisibleAsync();
            await olga.Page.Keyboard.PressAsync("Control+Enter");
        }

        await Expect(olga.Page.Locator("[data-tally]")).ToHaveTextAsync("4 of 4 done");
        olga.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Owner_stops_an_agent_from_the_inbox()
    {
        await AskAsync("looper", "user:petra@example.com");
        await using var petra = await Person.SignInAsync(site, "petra@example.com");
        await petra.Button("Stop looper").ClickAsync();
        await petra.Button("Stop permanently").ClickAsync();
        await Expect(petra.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["By hand"]);
    }

    /// <summary>A request of somebody else is due between those of the agent.</summary>
    private async Task AskAsync(string agent, string approver)
    {
        string[] approvers = [approver];
        await site.AskAsync(new { title = "By hand", approvers, timeoutMs = 200_000_000 });
        await site.AskAsAgentAsync(agent, approver, Enumerable.Range(1, 3).Select(i => new { title = $"{agent} {i}", approvers, timeoutMs = i * 100_000_000L }));
    }
}
