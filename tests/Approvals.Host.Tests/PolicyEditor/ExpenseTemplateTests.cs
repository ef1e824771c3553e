using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

/// <summary>The Expense template in a team that has one finance person and no managers.</summary>
[Trait("Tier", "CI")]
public sealed class ExpenseTemplateTests
{
    private const string Editor = "/new-policy";
    private const string NewRequest = "/approvals/new";
    private const string Missing = "need 1 more person from group:finance if the requester's manager cannot be found";
    private const string TooFew = "Too few people can vote";

    [Fact]
    public async Task Editor_and_preview_say_who_is_missing_until_finance_has_two_people()
    {
        await using var site = await LocalSite.StartAsync("sqlite");
        using var olga = await site.JoinAsync("olga@example.com", ["operator"]);
        using var rita = await site.JoinAsync("rita@example.com", ["requester"]);
        using var finn = await site.JoinAsync("finn@example.com", ["requester", "approver"], ["finance"]);

        var form = await olga.GetAsync(Editor + "?from=expense");
        var review = await olga.SubmitAsync(form, Editor, ("action", "review"));
        form.VisibleText().ShouldContain(Missing);
        review.VisibleText().Split(Missing).Length.ShouldBe(2, "the review warns once");
        (await olga.SubmitAsync(review, Editor, ("action", "save"))).Status.ShouldBe(303);

        (await PreviewAsync(rita, "1499")).VisibleText().ShouldMatch($"{TooFew}.*1 more person.*finance has too few.*Submit request");
        (await PreviewAsync(finn, "59")).VisibleText().ShouldContain(TooFew);
        var small = await PreviewAsync(rita, "59");
        small.VisibleText().ShouldNotContain(TooFew);
        var request = (await LocalSite.FollowAsync(finn, await rita.SubmitAsync(small, NewRequest))).VisibleText();
        request.ShouldContain("The Finance stage does not apply because");
        request.ShouldNotContain("not required");

        using var fay = await site.JoinAsync("fay@example.com", ["approver"], ["finance"]);
        (await olga.TextAsync("/policies/expenses/edit")).ShouldNotContain("Warning:");
        (await PreviewAsync(rita, "1499")).VisibleText().ShouldNotContain(TooFew);

        foreach (var amount in (string[])["-5,000.00", "0"])
            (await PreviewAsync(rita, amount)).VisibleText().ShouldMatch("will be rejected immediately.*The amount must be positive");
    }

    private static async Task<BrowserResponse> PreviewAsync(BrowserClient requester, string amount)
    {
        (string, string)[] typed = [("title", "Laptop"), ("input.amount", amount), ("input.date", "2026-03-02")];
        var preview = await requester.SubmitAsync(await requester.GetAsync(NewRequest), NewRequest, typed);
        preview.Status.ShouldBe(200, preview.VisibleText());
        return preview;
    }
}
