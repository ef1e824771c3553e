using Approvals.Testing;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

/// <summary>The fields that an approver fills in, on the request's page and in the embedded card.</summary>
[Collection(SiteCollection.Name)]
[Trait("Tier", "Release")]
public sealed class InputTests(BrowserTestSite site)
{
    private static readonly object Backup = new { name = "backup", label = "Backup verified", type = "boolean", required = true, @default = "true" };

    /// <summary>An optional field is folded at first, so the answer of the server moves it to another place in the form.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Value_that_is_corrected_after_a_validation_error_is_sent_once(bool isRequired)
    {
        var who = isRequired ? "corin@example.com" : "corina@example.com";
        object[] inputs =
        [
            new { name = "note", type = "string", required = true },
            new { name = "ticket", label = "Change ticket", type = "string", pattern = "^CHG-[0-9]+$", required = isRequired },
            new { name = "region", type = "choice", choices = new[] { "eu", "us" }, required = true },
            Backup,
        ];
        var id = await site.AskAsync(new { title = "Typo in the ticket", approvers = new[] { "user:" + who }, inputs });
        await using var person = await Person.SignInAsync(site, who, path: $"/approvals/{id}");
        await person.WaitForStreamAsync();
        var (page, ticket) = (person.Page, person.Page.GetByLabel("Change ticket"));
        if (!isRequired)
            await page.GetByText("1 optional field").ClickAsync();
        await page.GetByLabel("note").FillAsync("first try");
        await page.GetByLabel("region").SelectOptionAsync("us");
        await Answer(page, "No").CheckAsync();
        await person.Comment.FillAsync("looks good");
        await ticket.FillAsync("4711");
        await person.ApproveAsync();

        await Expect(page.Locator(".field-error")).ToContainTextAsync("Must match the pattern");
        await Expect(page.Locator("[name='input.ticket']")).ToHaveCountAsync(1);
        await Expect(page.Locator("[data-kept]")).ToHaveCountAsync(0);
        await Expect(ticket).ToBeFocusedAsync();
        await ticket.FillAsync("CHG-4711");
        // A live update must keep the corrected value too.
        await site.CommentAsync(id, "lea@example.com");
        await Expect(page.Locator(".timeline")).ToContainTextAsync("A word.");
        await Expect(page.GetByLabel("note")).ToHaveValueAsync("first try");
        await Expect(ticket).ToHaveValueAsync("CHG-4711");
        await Expect(Answer(page, "No")).ToBeCheckedAsync();
        await Expect(page.GetByLabel("region")).ToHaveValueAsync("us");
        // The comment has closed the confirmation.
        await Expect(person.Button("Confirm")).ToBeHiddenAsync();
        await person.ApproveAsync();

        (await InputsOfDecisionAsync(id)).ShouldBe("""{"note":"first try","ticket":"CHG-4711","region":"us","backup":false}""");
        (await site.ReadAsync(id)).GetProperty("votes")[0].GetProperty("comment").GetString().ShouldBe("looks good");
        person.Complaints.ShouldBeEmpty();
    }

    [Fact]
    public async Task Required_boolean_has_no_preselected_answer_and_blocks_the_approval_until_it_is_answered()
    {
        var id = await site.AskAsync(new { title = "Drop the old table", approvers = new[] { "user:bea@example.com" }, inputs = new[] { Backup } });
        await using var bea = await Person.SignInAsync(site, "bea@example.com", path: $"/approvals/{id}");
        await bea.WaitForStreamAsync();
        await Expect(bea.Page.Locator("form.decide :checked")).ToHaveCountAsync(0);
        await bea.Button("Approve").ClickAsync();
        await Expect(Answer(bea.Page, "Yes")).ToBeFocusedAsync();
        await Expect(bea.Question).ToBeHiddenAsync();
        (await bea.ViolationsAsync("the form with Yes and No")).ShouldBeEmpty();
        await Answer(bea.Page, "Yes").CheckAsync();
        await bea.ApproveAsync();
        (await InputsOfDecisionAsync(id)).ShouldBe("""{"backup":true}""");
    }

    [Fact]
    public async Task Embedded_card_asks_for_Yes_or_No_and_sends_optional_booleans_as_they_are_shown()
    {
        object[] inputs = [Backup, new { name = "notify", type = "boolean", @default = "true" }, new { name = "page", type = "boolean", @default = "true" }];
        var id = await site.AskAsync(new { title = "Portal with a question", approvers = new[] { "user:yan@example.com" }, inputs });
        await using var portal = await EmbeddingApplication.StartAsync(site, "yan@example.com");
        await using var yan = await Person.VisitAsync(site, portal);
        var page = yan.Page;
        await page.Locator("approval-inbox button[data-open]").ClickAsync();
        await yan.Button("Approve").ClickAsync();
        await Expect(Answer(page, "Yes")).ToBeFocusedAsync();
        await Expect(Answer(page, "Yes")).Not.ToBeCheckedAsync();
        await Expect(yan.Button("Confirm")).ToBeHiddenAsync();
        await page.GetByRole(AriaRole.Checkbox, new() { Name = "page" }).UncheckAsync();
        await Answer(page, "No").CheckAsync();

        // The comment makes the card render again, which must keep the answers and the focus.
        await site.CommentAsync(id, "lea@example.com");
        await Expect(page.GetByRole(AriaRole.Region, new() { Name = "Discussion" })).ToContainTextAsync("A word.");
        await Expect(Answer(page, "No")).ToBeFocusedAsync();
        await Expect(page.GetByRole(AriaRole.Link, new() { Name = "Open the request page" })).ToHaveAttributeAsync("href", $"{site.First.Url}/approvals/{id}");
        (await page.ViolationsAsync()).ShouldBeEmpty();
        await yan.ApproveAsync();
        (await InputsOfDecisionAsync(id)).ShouldBe("""{"backup":false,"notify":true,"page":false}""");
        yan.Complaints.ShouldBeEmpty();
    }

    private static ILocator Answer(IPage page, string name) => page.GetByRole(AriaRole.Radio, new() { Name = name, Exact = true });

    private async Task<string> InputsOfDecisionAsync(string id)
    {
        await Eventually.Async(async () => (await site.ReadAsync(id)).GetProperty("status").GetString() == "approved");
        return (await site.ReadAsync(id)).GetProperty("decision").GetProperty("inputs").GetRawText();
    }
}
