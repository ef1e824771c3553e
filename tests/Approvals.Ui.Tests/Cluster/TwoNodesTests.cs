using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using Xunit.Abstractions;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Cluster;

[Collection(SiteCollection.Name)]
public sealed class TwoNodesTests(BrowserTestSite site, ITestOutputHelper output)
{
    /// <summary>A script that records when a card first shows one of two votes.</summary>
    private const string RecordTimes = """
        () => {
          window.seen = {};
          const look = () => {
            for (const card of document.querySelectorAll(".card"))
              if (card.querySelector(".progress")?.textContent.includes("1 of 2")) window.seen[card.dataset.id] ??= Date.now();
          };
          new MutationObserver(look).observe(document.body, { subtree: true, childList: true, characterData: true, attributes: true });
        }
        """;

    [Fact]
    [Trait("Tier", "Release")]
    public async Task System_status_of_several_nodes_shows_the_shards()
    {
        await site.SecondAsync();
        await using var opal = await Person.SignInAsync(site, "opal@example.com", roles: "operator", path: "/cluster");
        await Expect(opal.Page.Locator(".shards rect")).ToHaveCountAsync(30);
        await Expect(opal.Page.GetByText("(this node)")).ToBeVisibleAsync();
        (await opal.ViolationsAsync("the status of several nodes")).ShouldBeEmpty();
    }

    [Fact]
    public Task Vote_on_one_node_is_shown_on_a_page_of_another_node() => ShowVotesAsync("gus@example.com", votes: 3);

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Vote_on_one_node_is_shown_on_a_page_of_another_node_with_measured_latency() =>
        new Latencies(await ShowVotesAsync("gustav@example.com", votes: 40)).Print("vote shown on another node", output.WriteLine);

    /// <summary>Casts each vote as soon as the page shows the previous one. Returns the time until each vote was shown.</summary>
    private async Task<List<TimeSpan>> ShowVotesAsync(string viewer, int votes)
    {
        var ids = new List<string>();
        for (var i = 0; i < votes; i++)
            ids.Add(await site.AskAsync(new { title = $"Seen elsewhere {i}", approvers = new[] { "user:" + viewer, "user:lea@example.com" }, requireMinApprovers = 2 }));
        await using var gus = await Person.SignInAsync(site, viewer, url: (await site.SecondAsync()).Url);
        await gus.WaitForStreamAsync();
        await gus.Page.EvaluateAsync(RecordTimes);
        var took = new List<TimeSpan>();
        foreach (var id in ids)
        {
            await site.ApproveAsync(id, "lea@example.com");
            var acknowledged = TimeProvider.System.GetUtcNow().ToUnixTimeMilliseconds();
            await gus.Page.WaitForFunctionAsync("id => window.seen[id]", id);
            took.Add(TimeSpan.FromMilliseconds(await gus.Page.EvaluateAsync<double>("id => window.seen[id]", id) - acknowledged));
        }

        return took;
    }

    [Fact]
    public async Task Vote_on_the_desk_decides_the_approval_and_notifies_the_requester()
    {
        await using var asks = await Person.SignInAsync(site, "asks@example.com", url: (await site.SecondAsync()).Url);
        await asks.WaitForStreamAsync();
        var id = await site.AskAsync(new { title = "Deploy build 501", approvers = new[] { "user:mia@example.com" }, context = new { build = 501 } }, "asks@example.com");
        await using var mia = await Person.SignInAsync(site, "mia@example.com");
        await mia.Card("Deploy build 501").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(mia.Page).ToHaveURLAsync($"{mia.Url}/approvals/{id}");
        // After a reload the same request stands beside the list, and Back leads to the list.
        await mia.Page.ReloadAsync();
        await Expect(mia.Page.Locator("main [data-review]")).ToBeVisibleAsync();
        await mia.Page.EvaluateAsync("setTimeout(() => history.back())");
        await Expect(mia.Page).ToHaveURLAsync(mia.Url + "/");
        await Expect(mia.Card("Deploy build 501")).ToBeVisibleAsync();
        await Expect(mia.Page.Locator("html.js")).ToBeAttachedAsync();
        await Expect(mia.Title).ToHaveTextAsync("Deploy build 501");
        await Expect(mia.Consequence).ToContainTextAsync("Yours is the final approval. It lets asks go ahead.");
        await mia.Button("Approve").ClickAsync();
        await Expect(mia.Question).ToHaveTextAsync("Approve Deploy build 501?");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending", "nothing is decided before the confirmation");
        await mia.Button("Confirm").ClickAsync();
        await Expect(mia.Page.Locator("[data-after]")).ToContainTextAsync("Approved Deploy build 501");
        await Expect(mia.Card("Deploy build 501")).ToHaveAttributeAsync("data-status", "approved");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("approved");
        (await site.ReadAsync(id)).GetProperty("votes")[0].GetProperty("channel").GetString().ShouldBe("web");
        mia.Complaints.ShouldBeEmpty();
        // The page of the requester is on another node, and it was open all the time.
        await Expect(asks.Page.Locator("#unread")).ToBeVisibleAsync();
        await asks.OpenAsync("/notifications");
        var told = asks.Page.Locator(".told-list tr", new() { HasText = "Approved by mia" });
        await Expect(told).ToHaveCountAsync(1);
        await told.GetByRole(AriaRole.Link, new() { Name = "Deploy build 501" }).ClickAsync();
        await Expect(asks.Title).ToHaveTextAsync("Deploy build 501");
    }

    [Fact]
    public async Task New_approval_appears_by_itself_in_an_empty_inbox_and_is_read_out()
    {
        await using var hanna = await Person.SignInAsync(site, "hanna@example.com");
        await hanna.WaitForStreamAsync();
        await site.AskAsync(new { title = "The first one", approvers = new[] { "user:hanna@example.com" } });
        await Expect(hanna.Card("The first one")).ToBeVisibleAsync();
        await Expect(hanna.Page.Locator("[data-found]")).ToHaveTextAsync("1 new");
        await Expect(hanna.Page.Locator("[data-fresh]")).ToBeHiddenAsync();
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task New_approval_is_announced_by_a_button_and_does_not_move_the_list()
    {
        await site.AskAsync(new { title = "Was here first", approvers = new[] { "user:amy@example.com" }, timeoutMs = 3_000_000 });
        await using var amy = await Person.SignInAsync(site, "amy@example.com");
        await amy.WaitForStreamAsync();
        await site.AskAsync(new { title = "Came later", approvers = new[] { "user:amy@example.com" }, timeoutMs = 600_000 });
        await Expect(amy.Button("1 new")).ToBeVisibleAsync();
        await Expect(amy.Page.Locator("[data-found]")).ToHaveTextAsync("1 new");
        await Expect(amy.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["Was here first"]);
        await amy.Button("1 new").ClickAsync();
        await Expect(amy.Page.Locator("[data-list] [data-title]")).ToHaveTextAsync(["Came later", "Was here first"]);
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Vote_of_another_user_does_not_remove_a_typed_comment()
    {
        var id = await site.AskAsync(new { title = "Typing", approvers = new[] { "user:ben@example.com", "user:lea@example.com" }, requireMinApprovers = 2 });
        await using var ben = await Person.SignInAsync(site, "ben@example.com", path: $"/approvals/{id}");
        await ben.WaitForStreamAsync();
        var comment = ben.Page.Locator("textarea[name=comment]");
        await comment.FillAsync("half a sentence");
        await site.ApproveAsync(id, "lea@example.com");
        await Expect(ben.Page.Locator(".timeline")).ToContainTextAsync("lea approved");
        await Expect(comment).ToHaveValueAsync("half a sentence");
    }
}
