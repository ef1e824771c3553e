using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Layout;

/// <summary>The main functions of the pages with JavaScript disabled.</summary>
[Collection(SiteCollection.Name)]
public sealed class WithoutScriptTests(BrowserTestSite site)
{
    private static readonly BrowserNewContextOptions Bare = new() { JavaScriptEnabled = false };

    [Fact]
    public async Task Approve_needs_the_form_and_one_confirmation()
    {
        var id = await site.AskAsync(new { title = "Plain approve", approvers = new[] { "user:noa@example.com" } });
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare);
        await noa.Card("Plain approve").GetByRole(AriaRole.Link).ClickAsync();
        await noa.Comment.FillAsync("Fine by me.\nReally.");
        await noa.Button("Approve").ClickAsync();
        await Expect(noa.Question).ToHaveTextAsync("Approve Plain approve?");
        await Expect(noa.Comment).ToHaveValueAsync("Fine by me.\nReally.");
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.Locator(".notice")).ToContainTextAsync("Approved Plain approve");
        (await site.ReadAsync(id)).GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("Fine by me.\nReally.");
    }

    [Fact]
    public async Task Reject_uses_the_typed_comment_as_its_reason()
    {
        var id = await site.AskAsync(new { title = "Plain reject", approvers = new[] { "user:noa@example.com" } });
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare, path: $"/approvals/{id}");
        await noa.Comment.FillAsync("Not before Tuesday");
        await noa.Button("Reject").ClickAsync();
        await Expect(noa.Question).ToHaveTextAsync("Reject Plain reject?");
        // The comment is used as the reason. It stands in the same field and can still be changed.
        await Expect(noa.Comment).ToHaveValueAsync("Not before Tuesday");
        await noa.Comment.FillAsync("Not before Monday");
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.Locator("#request .pill")).ToHaveTextAsync("Rejected");
        (await site.ReadAsync(id)).GetProperty("decision").GetProperty("reason").GetString().ShouldBe("Not before Monday");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Form_that_is_sent_after_the_session_has_ended_can_be_sent_again_with_the_typed_text()
    {
        var id = await site.AskAsync(new { title = "Session over", approvers = new[] { "user:noa@example.com" } });
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare, path: $"/approvals/{id}/reject");
        await noa.Comment.FillAsync("Not before Tuesday");
        await noa.LoseSessionAsync();
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.GetByRole(AriaRole.Heading, new() { Name = "You've been signed out" })).ToBeVisibleAsync();
        await noa.SignInAgainAsync();
        await noa.Page.GoBackAsync();
        await Expect(noa.Comment).ToHaveValueAsync("Not before Tuesday");
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.Locator("#request .pill")).ToHaveTextAsync("Rejected");
    }

    [Theory]
    [Trait("Tier", "Release")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task New_request_keeps_its_fields_after_the_session_has_expired(bool goesBack)
    {
        var form = new[] { new { name = "ticket", label = "Ticket", type = "string" } };
        await site.PutPolicyAsync("expired-session", new { requesters = new[] { "user:nils@example.com" }, form });
        await using var nils = await Person.SignInAsync(site, "nils@example.com", Bare, path: "/approvals/new");
        await nils.Page.Locator("#title").FillAsync("A new laptop");
        await nils.Page.GetByLabel("Ticket").FillAsync("IT-7");
        await nils.LoseSessionAsync();
        await nils.Button("Review request").ClickAsync();
        await Expect(nils.Button("Submit again")).ToBeVisibleAsync();
        await nils.SignInAgainAsync();

        await (goesBack ? nils.Page.GoBackAsync() : nils.Button("Submit again").ClickAsync());

        await Expect(nils.Page.Locator("#title")).ToHaveValueAsync("A new laptop");
        await Expect(nils.Page.GetByLabel("Ticket")).ToHaveValueAsync("IT-7");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Invalid_input_shows_an_error_at_its_field()
    {
        var id = await site.AskAsync(new
        {
            title = "Needs a ticket",
            approvers = new[] { "user:noa@example.com" },
            inputs = new[] { new { name = "ticket", label = "Change ticket", type = "string", pattern = "^CHG-[0-9]+$", required = true } },
        });
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare, path: $"/approvals/{id}/approve");
        await noa.Page.GetByLabel("Change ticket").FillAsync("wrong");
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.Locator(".field-error")).ToContainTextAsync("CHG");
        await noa.Page.GetByLabel("Change ticket").FillAsync("CHG-17");
        await noa.Button("Confirm").ClickAsync();
        await Expect(noa.Page.Locator(".notice")).ToContainTextAsync("Approved Needs a ticket");
        (await site.ReadAsync(id)).GetProperty("decision").GetProperty("inputs").GetProperty("ticket").GetString().ShouldBe("CHG-17");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Retraction_delegation_and_comment_are_possible()
    {
        var id = await site.AskAsync(new { title = "Back and forth", approvers = new[] { "user:noa@example.com", "user:eva@example.com" }, requireMinApprovers = 2 });
        await site.ApproveAsync(id, "noa@example.com");
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare, path: $"/approvals/{id}");
        await noa.MoreActions.ClickAsync();
        await noa.Button("Retract my vote").ClickAsync();
        await Expect(noa.Page.GetByText("Your vote was retracted.")).ToBeVisibleAsync();
        await noa.MoreActions.ClickAsync();
        await noa.Page.GetByRole(AriaRole.Link, new() { Name = "Delegate my vote" }).ClickAsync();
        await noa.Page.Locator("input[name=to]").FillAsync("max@example.com");
        await noa.Button("Delegate my vote").ClickAsync();
        await Expect(noa.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync("No one has signed in as max@example.com");
        await noa.Button("Delegate my vote").ClickAsync();
        await Expect(noa.Page.GetByText("Your vote was delegated.")).ToBeVisibleAsync();
        await noa.Page.GetByLabel("Add a comment").FillAsync("Max knows this better.");
        await noa.Button("Comment").ClickAsync();
        await Expect(noa.Page.Locator(".timeline")).ToContainTextAsync("Max knows this better.");
        await noa.Link("View timeline").ClickAsync();
        await Expect(noa.Page.Locator(".chain")).ToContainTextAsync("Chain verified");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Cancel_by_the_requester_is_possible()
    {
        var id = await site.AskAsync(new { title = "Never mind", approvers = new[] { "user:noa@example.com" } }, requester: "rob@example.com");
        await using var rob = await Person.SignInAsync(site, "rob@example.com", Bare, path: "/?tab=asked");
        await rob.Card("Never mind").GetByRole(AriaRole.Link).ClickAsync();
        await rob.Page.GetByRole(AriaRole.Link, new() { Name = "Cancel request" }).ClickAsync();
        await rob.Button("Cancel request").ClickAsync();
        await Expect(rob.Page.Locator("#request .pill")).ToHaveTextAsync("Cancelled");
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("cancelled");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Form_without_its_antiforgery_token_is_refused()
    {
        var id = await site.AskAsync(new { title = "Forged", approvers = new[] { "user:noa@example.com" } });
        await using var noa = await Person.SignInAsync(site, "noa@example.com", Bare, path: null);
        var answer = await noa.Page.APIRequest.PostAsync($"{noa.Url}/approvals/{id}/approve", new() { Form = noa.Page.APIRequest.CreateFormData().Set("confirmed", "yes") });
        answer.Status.ShouldBe(400);
        (await site.ReadAsync(id)).GetProperty("status").GetString().ShouldBe("pending");
    }
}
