using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Desk;

/// <summary>A request without the inbox beside it: the list is collapsed, or the request was opened from another list.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class SplitViewTests(BrowserTestSite site)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task List_is_collapsed_by_keyboard_and_a_script_remembers_it(bool script)
    {
        var name = script ? "cora@example.com" : "cory@example.com";
        await site.AskAsync(new { title = "Needs room", approvers = new[] { "user:" + name } });
        await using var user = await Person.SignInAsync(site, name, new() { JavaScriptEnabled = script }, browser: site.Browser);
        await Expect(user.Page.Locator("html.js")).ToHaveCountAsync(script ? 1 : 0);

        await user.Page.GetByLabel("Hide the list").PressAsync("Space");

        await Expect(user.Card("Needs room")).ToBeHiddenAsync();
        (await user.Page.Locator("#request").BoundingBoxAsync())!.Width.ShouldBeGreaterThan(1000);
        if (script)
            await user.Page.ReloadAsync();
        await Expect(user.Card("Needs room")).ToBeHiddenAsync();
        await user.Page.GetByLabel("Hide the list").PressAsync("Space");
        await Expect(user.Card("Needs room")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Shortcut_asks_about_the_visible_request_while_the_selection_is_collapsed()
    {
        string[] approvers = ["user:hedy@example.com"];
        await site.AskAsync(new { title = "In view", approvers, timeoutMs = 600_000 });
        await site.AskAsync(new { title = "Out of view", approvers, timeoutMs = 900_000 });
        await using var hedy = await Person.SignInAsync(site, "hedy@example.com", browser: site.Browser);
        await hedy.WaitForStreamAsync();
        await hedy.Card("Out of view").GetByRole(AriaRole.Checkbox).CheckAsync();
        await hedy.Page.GetByLabel("Hide the list").CheckAsync();

        await hedy.Page.Keyboard.PressAsync("a");

        await Expect(hedy.Question).ToContainTextAsync("In view");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Request_leads_back_to_its_list_after_a_vote_and_an_undo(bool script)
    {
        var name = script ? "bea@example.com" : "ben@example.com";
        string[] approvers = ["user:" + name, "user:other@example.com"];
        var id = await site.AskAsync(new { title = "From a list", approvers, requireMinApprovers = 2 });
        var path = $"/approvals/{id}?back=%2Fnotifications%3Funread%3Dtrue";
        await using var user = await Person.SignInAsync(site, name, new() { JavaScriptEnabled = script }, path: path);
        await Expect(user.Page.Locator("html.js")).ToHaveCountAsync(script ? 1 : 0);

        await user.ApproveAsync();
        await user.Button("Undo").ClickAsync();
        await Expect(user.Button("Approve")).ToBeVisibleAsync();
        await user.Page.ReloadAsync();

        await Expect(user.Page.Locator("#queue")).ToHaveCountAsync(0);
        await user.Page.Locator("#request").GetByRole(AriaRole.Link, new() { Name = "Notifications" }).ClickAsync();
        await Expect(user.Page).ToHaveURLAsync(user.Url + "/notifications?unread=true");
    }

    [Fact]
    public async Task Escape_leaves_the_question_and_then_the_request_but_never_discards_text()
    {
        var id = await site.AskAsync(new { title = "Step by step", approvers = new[] { "user:esme@example.com" } });
        await using var esme = await Person.SignInAsync(site, "esme@example.com", path: $"/approvals/{id}?back=%2Frequests");
        await esme.WaitForStreamAsync();
        await esme.Comment.FillAsync("Not sent yet");
        await esme.Button("Approve").ClickAsync();

        await esme.Page.Keyboard.PressAsync("Escape");
        await esme.Page.Keyboard.PressAsync("Escape");

        await Expect(esme.Question).ToBeHiddenAsync();
        await Expect(esme.Comment).ToHaveValueAsync("Not sent yet");
        await esme.Comment.ClearAsync();
        await esme.Button("Approve").PressAsync("Escape");
        await Expect(esme.Page).ToHaveURLAsync(esme.Url + "/requests");
    }
}
