using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.ChangeRequests;

/// <summary>It has its own server, because a policy changes what other requesters see.</summary>
[Trait("Tier", "Release")]
public sealed class ChangeRequestTests : IAsyncLifetime
{
    private const string ButtonHasOneLineAndRoom = """
        () => {
          const button = document.querySelector("[data-changes]");
          const text = document.createRange();
          text.selectNodeContents(button);
          const box = button.getBoundingClientRect();
          const others = [...document.querySelectorAll(".bar .button")].filter((other) => other !== button && other.checkVisibility());
          const gapTo = (other) => Math.max(other.left - box.right, box.left - other.right, other.top - box.bottom, box.top - other.bottom);
          return text.getClientRects().length === 1 && others.every((other) => gapTo(other.getBoundingClientRect()) >= 4);
        }
        """;

    private const string BadgeIsBesideTheBell = """
        () => document.querySelector("#unread").getBoundingClientRect().right
          <= document.querySelector(".bell .icon").getBoundingClientRect().left
        """;

    private readonly RoleTestSite site = new();

    public Task InitializeAsync() => site.InitializeAsync();

    public Task DisposeAsync() => site.DisposeAsync();

    [Fact]
    public async Task Expense_claim_is_sent_back_corrected_and_approved()
    {
        string[] approvers = ["user:ann@example.com"];
        string[] notifyChannels = ["in-app"];
        object[] form =
        [
            new { name = "amount", label = "Amount", type = "money", currency = "EUR", required = true },
            new { name = "receipt", label = "Receipt", type = "link" },
        ];
        await site.PutPolicyAsync("expenses", new { approvers, form, notifyChannels });
        await using var rita = await Person.SignInAsync(site, "rita@example.com", roles: "requester", browser: site.Browser);
        await using var ann = await Person.SignInAsync(site, "ann@example.com", roles: "approver", browser: site.Browser);
        await rita.OpenAsync("/approvals/new?policy=expenses");
        await rita.Page.GetByLabel("Title").FillAsync("Trip to Berlin");
        await rita.Page.GetByLabel("Amount").FillAsync("500");
        await rita.Page.GetByLabel("Receipt").FillAsync("https://example.com/receipt.pdf");
        var first = await SubmitAsync(rita);
        // An open request page would mark the decision's notification as read.
        await rita.OpenAsync("/requests");

        await ann.OpenAsync("/approvals/" + first);
        await ann.Comment.FillAsync("The hotel is not covered.");
        await CheckAsync(ann, "changes-button");
        await ShouldHoldAtEveryWidthAsync(ann, ButtonHasOneLineAndRoom);
        await ann.GoAsync(ann.Button("Request changes"));
        await Expect(ann.Page.GetByLabel("What needs to change?")).ToHaveValueAsync("The hotel is not covered.");
        await ann.Page.GetByLabel("Amount").FillAsync("199,50");
        await CheckAsync(ann, "changes-form");
        await ann.GoAsync(ann.Button("Request changes"));
        await Expect(ann.Page.Locator("[data-decided]")).ToContainTextAsync("Changes requested by");

        await rita.OpenAsync("/requests");
        await Expect(rita.Page.Locator("main .pill")).ToHaveTextAsync("Changes requested");
        await CheckAsync(rita, "changes-list");
        await Expect(rita.Page.Locator("#unread")).ToBeVisibleAsync();
        await ShouldHoldAtEveryWidthAsync(rita, BadgeIsBesideTheBell);
        await rita.OpenAsync("/approvals/" + first);
        await Expect(rita.Page.Locator(".suggested dd")).ToHaveTextAsync(["Requested 500 EUR", "Suggested 199.50 EUR"]);
        await CheckAsync(rita, "changes-decision");
        await rita.GoAsync(rita.Link("Request again"));
        await Expect(rita.Page.GetByLabel("Amount")).ToHaveValueAsync("199.50");
        await CheckAsync(rita, "changes-request-again");
        var second = await SubmitAsync(rita);

        await ann.OpenAsync("/approvals/" + second);
        await Expect(ann.Page.Locator("[data-notice]")).ToContainTextAsync("“The hotel is not covered.” As suggested: Amount is");
        await Expect(ann.Page.Locator("[data-notice]")).ToContainTextAsync("No other value changed.");
        await CheckAsync(ann, "changes-second-review");
        await ann.ApproveAsync();

        await Expect(rita.Page.Locator("[data-decided]")).ToContainTextAsync("Approved by");
        (await site.ReadAsync(first)).GetProperty("status").GetString().ShouldBe("rejected");
        (await site.ReadAsync(second)).GetProperty("context").GetProperty("amount").GetDecimal().ShouldBe(199.5m);
        ann.Complaints.Concat(rita.Complaints).ShouldBeEmpty();
    }

    private static async Task CheckAsync(Person person, string name) => (await person.Page.FaultsInEveryLayoutAsync(name)).ShouldBeEmpty();

    private static async Task ShouldHoldAtEveryWidthAsync(Person person, string condition)
    {
        foreach (var width in (int[])[320, 1280])
        {
            await person.Page.SetViewportSizeAsync(width, 800);
            (await person.Page.EvaluateAsync<bool>(condition)).ShouldBeTrue($"at {width} pixels");
        }
    }

    private static async Task<string> SubmitAsync(Person requester)
    {
        await requester.GoAsync(requester.Button("Review request"));
        await requester.GoAsync(requester.Button("Submit request"));
        return new Uri(requester.Page.Url).Segments[^1];
    }
}
