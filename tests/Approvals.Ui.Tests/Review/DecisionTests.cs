using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class DecisionTests(BrowserTestSite site)
{
    [Fact]
    public async Task Text_of_a_rejection_survives_a_slow_network_Escape_and_the_end_of_the_session()
    {
        var first = await site.AskAsync(new { title = "Rotate keys", approvers = new[] { "user:kim@example.com" }, timeoutMs = 600_000 });
        var second = await site.AskAsync(new { title = "Open the port", approvers = new[] { "user:kim@example.com" }, timeoutMs = 1_200_000 });
        await using var kim = await Person.SignInAsync(site, "kim@example.com");
        var keys = kim.Page.Keyboard;
        await Expect(kim.Page.Locator("html.js")).ToBeAttachedAsync();
        await keys.PressAsync("a");
        await Expect(kim.Question).ToHaveTextAsync("Approve Rotate keys?");
        (await StatusOf(first)).ShouldBe("pending");
        await keys.PressAsync("Control+Enter");
        await Expect(kim.Card("Rotate keys")).ToHaveAttributeAsync("data-status", "approved");
        await Expect(kim.Title).ToHaveTextAsync("Open the port");
        await Expect(kim.Card("Open the port").Locator("[aria-current]")).ToHaveCountAsync(1);
        await Expect(kim.Page.Locator("[data-count]")).ToHaveTextAsync("1");
        var reason = kim.Page.Locator("form.decide [name=comment]");
        await keys.PressAsync("r");
        await Expect(reason).ToBeFocusedAsync();
        await keys.PressAsync("Control+Enter");
        (await StatusOf(second)).ShouldBe("pending", "a rejection needs a reason");
        await keys.TypeAsync("not on a Friday");
        await keys.PressAsync("Escape");
        await Expect(kim.Question).ToBeHiddenAsync();
        await keys.PressAsync("r");
        await Expect(reason).ToHaveValueAsync("not on a Friday");
        await kim.LoseSessionAsync();
        await keys.PressAsync("Control+Enter");
        await Expect(kim.Page.Locator("[data-announce]")).ToContainTextAsync("You've been signed out");
        await kim.SignInAgainAsync();
        await keys.PressAsync("Control+Enter");
        await Expect(kim.Card("Open the port")).ToHaveAttributeAsync("data-status", "rejected");
        (await site.ReadAsync(second)).GetProperty("decision").GetProperty("reason").GetString().ShouldBe("not on a Friday");
    }

    [Fact]
    public async Task Page_of_one_person_votes_for_nobody_once_another_is_signed_in_and_keeps_the_text()
    {
        var id = await site.AskAsync(new { title = "Whose vote", approvers = new[] { "user:rhea@example.com", "user:sven@example.com" } });
        await using var rhea = await Person.SignInAsync(site, "rhea@example.com");
        await rhea.Button("Reject").ClickAsync();
        await rhea.Comment.FillAsync("half a reason");
        await rhea.SignInAgainAsync("sven@example.com");
        await rhea.Button("Confirm").ClickAsync();
        var banner = rhea.Page.Locator("[data-stranger]");
        await Expect(banner).ToContainTextAsync("You opened this page as rhea@example.com, but sven@example.com is now signed in");
        await Expect(rhea.Comment).ToHaveValueAsync("half a reason");
        (await site.ReadAsync(id)).GetProperty("votes").GetArrayLength().ShouldBe(0);
        await banner.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(rhea.Page.Locator("html[data-person='user:sven@example.com']")).ToBeAttachedAsync();
        (await site.ReadAsync(id)).GetProperty("votes").GetArrayLength().ShouldBe(0);
    }

    [Fact]
    public async Task Keyboard_shortcuts_can_be_disabled()
    {
        await site.AskAsync(new { title = "Quiet please", approvers = new[] { "user:lou@example.com" } });
        await using var lou = await Person.SignInAsync(site, "lou@example.com");
        await Expect(lou.Page.Locator("html.js")).ToBeAttachedAsync();
        await lou.Page.Keyboard.PressAsync("?");
        await lou.Page.GetByLabel("Enable keyboard shortcuts").UncheckAsync();
        await lou.Button("Close").ClickAsync();
        await lou.Page.Keyboard.PressAsync("a");
        await lou.Page.Keyboard.PressAsync("/");
        await Expect(lou.Question).ToBeHiddenAsync();
        await Expect(lou.Page.Locator("input[type=search]")).Not.ToBeFocusedAsync();
    }

    [Fact]
    public async Task Question_says_what_would_follow_after_the_vote_of_another_person()
    {
        var id = await site.AskAsync(new { title = "Two are needed", approvers = new[] { "user:finn@example.com", "user:lea@example.com" }, requireMinApprovers = 2 });
        await using var finn = await Person.SignInAsync(site, "finn@example.com", path: null);
        await AskToApproveAsync(finn, id);
        await Expect(finn.Consequence).ToContainTextAsync("After yours, 1 more approval is needed");
        await finn.Comment.FillAsync("half a remark");
        await site.ApproveAsync(id, "lea@example.com");
        await Expect(finn.Page.Locator("[data-announce]")).ToContainTextAsync("the final approval");
        await Expect(finn.Consequence).ToContainTextAsync("Yours is the final approval.");
        await Expect(finn.Comment).ToHaveValueAsync("half a remark");
        await finn.Button("Confirm").ClickAsync();
        await Expect(finn.Page.Locator("main [data-review]")).ToHaveAttributeAsync("data-status", "approved");
    }

    [Fact]
    public async Task Question_is_asked_anew_when_the_next_stage_has_opened()
    {
        var id = await site.AskAsync(TwoStages("user:pia@example.com", "user:uwe@example.com"));
        await using var pia = await Person.SignInAsync(site, "pia@example.com", path: null);
        await AskToApproveAsync(pia, id);
        await pia.Comment.FillAsync("half a remark");
        await site.ApproveAsync(id, "uwe@example.com");
        await Expect(pia.Page.Locator("[data-announce]")).ToContainTextAsync("The next stage has opened.");
        await Expect(pia.Question).ToBeHiddenAsync();
        await Expect(pia.Comment).ToHaveValueAsync("half a remark");
        await pia.Button("Approve").ClickAsync();
        await pia.Button("Confirm").ClickAsync();
        await Eventually(async () => await StatusOf(id) == "approved");
    }

    [Fact]
    public async Task Vote_without_an_answer_is_not_sent_again_after_Back()
    {
        var id = await site.AskAsync(new { title = "Second thoughts", approvers = new[] { "user:dora@example.com" } });
        await using var dora = await Person.SignInAsync(site, "dora@example.com", path: null);
        await AskToApproveAsync(dora, id);
        await dora.Page.RouteAsync("**/approve", route => route.AbortAsync());
        await dora.Button("Confirm").ClickAsync();
        await Expect(dora.Page.Locator("[data-announce]")).ToContainTextAsync("Retrying");
        await dora.Page.GetByRole(AriaRole.Link, new() { Name = "Back", Exact = true }).ClickAsync();
        // The page says this when it has stopped sending.
        await Expect(dora.Page.Locator("[data-announce]")).ToContainTextAsync("the outcome is unknown");
        (await StatusOf(id)).ShouldBe("pending");
    }

    [Fact]
    public async Task Comment_without_an_answer_is_not_sent_again_after_its_request_was_left()
    {
        await site.AskAsync(new { title = "Never mind", approvers = new[] { "user:nils@example.com" }, timeoutMs = 600_000 });
        await site.AskAsync(new { title = "The other one", approvers = new[] { "user:nils@example.com" }, timeoutMs = 1_200_000 });
        await using var nils = await Person.SignInAsync(site, "nils@example.com");
        await Expect(nils.Page.Locator("html.js")).ToBeAttachedAsync();
        await nils.Page.RouteAsync("**/comment", route => route.AbortAsync());
        await nils.OpenCommentBoxAsync();
        await nils.Page.GetByLabel("Add a comment").FillAsync("half a thought");
        await nils.Button("Comment").ClickAsync();
        await Expect(nils.Page.Locator("[data-announce]")).ToContainTextAsync("Retrying");
        await nils.Card("The other one").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(nils.Title).ToHaveTextAsync("The other one");
        // The page says this when it has stopped sending.
        await Expect(nils.Page.Locator("[data-announce]")).ToContainTextAsync("the outcome is unknown");
        await nils.Card("Never mind").GetByRole(AriaRole.Link).ClickAsync();
        await Expect(nils.Page.GetByLabel("Add a comment")).ToHaveValueAsync("half a thought");
    }

    [Fact]
    public async Task Vote_that_is_answered_after_Back_is_reported()
    {
        var id = await site.AskAsync(new { title = "Too late to go back", approvers = new[] { "user:emil@example.com", "user:lea@example.com" }, requireMinApprovers = 2 });
        await using var emil = await Person.SignInAsync(site, "emil@example.com", path: null);
        await AskToApproveAsync(emil, id);
        var wentBack = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await emil.Page.RouteAsync("**/approve", async route => { await wentBack.Task; await route.ContinueAsync(); });
        await emil.Button("Confirm").ClickAsync();
        await emil.Page.GetByRole(AriaRole.Link, new() { Name = "Back", Exact = true }).ClickAsync();
        await Expect(emil.Question).ToBeHiddenAsync();
        wentBack.SetResult();
        await Expect(emil.Page.Locator("[data-announce]")).ToContainTextAsync("Approved Too late to go back");
        (await site.ReadAsync(id)).GetProperty("votes").GetArrayLength().ShouldBe(1);
    }

    [Fact]
    public async Task Comment_leaves_the_vote_that_is_being_filled_in_as_it_is()
    {
        var ticket = new { name = "ticket", type = "string", required = true };
        var id = await site.AskAsync(new { title = "Ask back first", approvers = new[] { "user:cleo@example.com" }, inputs = new[] { ticket } });
        await using var cleo = await Person.SignInAsync(site, "cleo@example.com", path: $"/approvals/{id}");
        await Expect(cleo.Page.Locator("html.js")).ToBeAttachedAsync();
        var vote = cleo.Page.Locator("form.decide");
        await vote.Locator("[name='input.ticket']").FillAsync("CHG-7");
        await cleo.Comment.FillAsync("half a remark");
        await cleo.OpenCommentBoxAsync();
        var comment = cleo.Page.GetByLabel("Add a comment");
        foreach (var text in (string[])["Which region?", "And when?"])
        {
            await comment.FillAsync(text);
            await cleo.Button("Comment").ClickAsync();
            await Expect(comment).ToHaveValueAsync("");
            await Expect(cleo.Page.Locator(".timeline")).ToContainTextAsync(text);
        }

        await Expect(vote.Locator("[name='input.ticket']")).ToHaveValueAsync("CHG-7");
        await Expect(cleo.Comment).ToHaveValueAsync("half a remark");
    }

    [Fact]
    public async Task Missing_input_gets_the_focus_before_anything_is_asked()
    {
        var fields = new[] { new { name = "ticket", label = "Change ticket", type = "string", required = true } };
        var id = await site.AskAsync(new { title = "Needs its ticket", approvers = new[] { "user:mel@example.com" }, inputs = fields });
        await using var mel = await Person.SignInAsync(site, "mel@example.com", path: $"/approvals/{id}");
        await Expect(mel.Page.Locator("html.js")).ToBeAttachedAsync();
        await mel.Button("Approve").ClickAsync();
        await Expect(mel.Page.GetByLabel("Change ticket")).ToBeFocusedAsync();
        await Expect(mel.Question).ToBeHiddenAsync();
        await mel.Page.GetByLabel("Change ticket").FillAsync("CHG-9");
        await mel.Button("Approve").ClickAsync();
        await mel.Button("Confirm").ClickAsync();
        await Eventually(async () => await StatusOf(id) == "approved");
    }

    [Fact]
    public async Task Vote_for_somebody_nobody_knows_is_delegated_only_after_a_question()
    {
        string[] approvers = ["user:ugo@example.com", "user:vera@example.com"];
        var id = await site.AskAsync(new { title = "Hand it over", approvers, requireMinApprovers = 2 });
        // She has signed in once, so the service knows her.
        await site.ApproveAsync(await site.AskAsync(new { title = "Before", approvers }), "vera@example.com");
        await using var ugo = await Person.SignInAsync(site, "ugo@example.com", path: $"/approvals/{id}");
        await Expect(ugo.Page.Locator("html.js")).ToBeAttachedAsync();
        await ugo.MoreActions.ClickAsync();
        await ugo.Page.GetByRole(AriaRole.Link, new() { Name = "Delegate my vote" }).ClickAsync();
        await ugo.Page.GetByRole(AriaRole.Combobox, new() { Name = "Delegate to" }).FillAsync("wera@example.com");
        await ugo.Button("Delegate my vote").ClickAsync();
        await Expect(ugo.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("No one has signed in as wera@example.com");
        (await site.ReadAsync(id)).GetProperty("delegations").GetArrayLength().ShouldBe(0);
        await Expect(ugo.Button("Did you mean vera@example.com?")).ToBeVisibleAsync();
        await ugo.Page.GetByRole(AriaRole.Combobox, new() { Name = "Delegate to" }).FillAsync("new@example.com");
        await ugo.Button("Delegate my vote").ClickAsync();
        await Expect(ugo.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("as new@example.com");
        await ugo.Button("Delegate my vote").ClickAsync();
        await Eventually(async () => (await site.ReadAsync(id)).GetProperty("delegations").GetArrayLength() == 1);
    }

    [Fact]
    public async Task Batch_rejects_the_selected_approvals_and_lists_their_titles()
    {
        for (var i = 1; i <= 3; i++)
            await site.AskAsync(new { title = $"Export {i}", approvers = new[] { "user:ole@example.com" }, timeoutMs = 600_000 * i });
        await using var ole = await Person.SignInAsync(site, "ole@example.com");
        await ole.Card("Export 1").GetByRole(AriaRole.Checkbox).CheckAsync();
        await ole.Card("Export 3").GetByRole(AriaRole.Checkbox).CheckAsync();
        await ole.Button("Reject selected").ClickAsync();
        var confirm = ole.Page.Locator("form.confirm");
        await Expect(confirm.GetByRole(AriaRole.Listitem)).ToHaveCountAsync(2);
        await confirm.GetByLabel("Reason").FillAsync("wrong bucket");
        await ole.Button("Reject 2").ClickAsync();
        await Expect(ole.Page.Locator(".card")).ToHaveCountAsync(1);
        await Expect(ole.Card("Export 2")).ToBeVisibleAsync();
        await Expect(ole.Page.Locator(".batch-summary li")).ToHaveTextAsync(["Export 1: rejected", "Export 3: rejected"]);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Batch_leaves_out_what_needs_an_answer_and_shows_the_result_of_each_approval(bool script)
    {
        var who = script ? "oda@example.com" : "odo@example.com";
        string[] approvers = ["user:" + who];
        var gone = await site.AskAsync(new { title = "Gone meanwhile", approvers });
        await site.AskAsync(new { title = "Goes through", approvers });
        await site.AskAsync(new { title = "Waits for one more", approvers = new[] { "user:" + who, "user:pim@example.com" }, requireMinApprovers = 2 });
        await site.AskAsync(new { title = "Needs a ticket", approvers, inputs = new[] { new { name = "ticket", type = "string", required = true } } });
        await using var person = await Person.SignInAsync(site, who, new() { JavaScriptEnabled = script });
        foreach (var box in await person.Page.Locator("[data-select]").AllAsync())
            await box.CheckAsync();
        await person.Button("Approve selected").ClickAsync();
        var questions = person.Page.Locator("form.confirm .confirm-list li");
        await Expect(questions).ToHaveCountAsync(4);
        await Expect(questions.Filter(new() { HasText = "Needs a ticket" })).ToContainTextAsync("Requires ticket. Review this request individually.");
        await Expect(person.Button("Approve 3")).ToBeVisibleAsync();
        await site.CancelAsync(gone);
        // With JavaScript, an approval that is decided in the meantime leaves the batch.
        if (script)
            await Expect(person.Button("Approve 2")).ToBeVisibleAsync();
        await person.Page.Locator("form.confirm button[type=submit]").ClickAsync();
        var summary = person.Page.Locator(".batch-summary");
        await Expect(summary).ToContainTextAsync("1 request decided. 1 vote recorded, waiting on other approvers.");
        var entries = summary.GetByRole(AriaRole.Listitem);
        await Expect(entries.Filter(new() { HasText = "Goes through" })).ToHaveTextAsync("Goes through: approved");
        await Expect(entries.Filter(new() { HasText = "Waits for one more" })).ToHaveTextAsync("Waits for one more: vote recorded, waiting on other approvers");
        if (!script)
            await Expect(entries.Filter(new() { HasText = "Gone meanwhile" })).ToContainTextAsync("no longer pending. Cancelled by");
    }

    /// <summary>Without JavaScript, because the script would show the new stage at once.</summary>
    [Fact]
    public async Task Vote_with_a_stale_form_shows_the_change_and_asks_again()
    {
        var id = await site.AskAsync(TwoStages("user:pit@example.com", "user:uwe@example.com"));
        await using var pit = await Person.SignInAsync(site, "pit@example.com", new() { JavaScriptEnabled = false }, path: $"/approvals/{id}/approve");
        await site.ApproveAsync(id, "uwe@example.com");
        var answer = await pit.Page.RunAndWaitForResponseAsync(() => pit.Button("Confirm").ClickAsync(), FormResponse.Matches);
        answer.Status.ShouldBe(412);
        await Expect(pit.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("“second”");
        await pit.Button("Confirm").ClickAsync();
        await Eventually(async () => await StatusOf(id) == "approved");
    }

    private static object TwoStages(string both, string first) => new
    {
        title = "Two stages",
        stages = new[]
        {
            new { name = "first", rules = new[] { new { from = new[] { both, first }, min = 1 } } },
            new { name = "second", rules = new[] { new { from = new[] { both }, min = 1 } } },
        },
    };

    /// <summary>Opens an approval and presses Approve.</summary>
    private static async Task AskToApproveAsync(Person person, string id)
    {
        await person.OpenAsync($"/approvals/{id}");
        await person.WaitForStreamAsync();
        await person.Button("Approve").ClickAsync();
        await Expect(person.Question).ToBeVisibleAsync();
    }

    private async Task<string> StatusOf(string id) => (await site.ReadAsync(id)).GetProperty("status").GetString()!;

    private static Task Eventually(Func<Task<bool>> holds) => Approvals.Testing.Eventually.Async(holds);
}
