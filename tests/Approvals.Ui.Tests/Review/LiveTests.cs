using System.Globalization;
using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

[Collection(SiteCollection.Name)]
public sealed class LiveTests(BrowserTestSite site)
{
    [Fact]
    public async Task Vote_succeeds_although_its_node_dies_while_the_reason_is_typed()
    {
        var id = await site.AskAsync(new { title = "Doomed node", approvers = new[] { "user:dan@example.com" } });
        await using var balancer = new Balancer(await site.SecondAsync(), site.First);
        await using var dan = await Person.SignInAsync(site, "dan@example.com", url: balancer.Url);
        await dan.Card("Doomed node").GetByRole(AriaRole.Link).ClickAsync();
        await dan.Button("Reject").ClickAsync();
        var reason = dan.Comment;
        await reason.PressSequentiallyAsync("The backup of ");
        await site.KillSecondAsync();
        await reason.PressSequentiallyAsync("last night failed");
        await dan.Button("Confirm").ClickAsync();
        await Expect(dan.Card("Doomed node")).ToHaveAttributeAsync("data-status", "rejected");
        (await site.ReadAsync(id)).GetProperty("decision").GetProperty("reason").GetString().ShouldBe("The backup of last night failed");
    }

    [Fact]
    [Trait("Tier", "Release")]
    public async Task Time_left_follows_the_clock_of_the_service_and_not_that_of_the_device()
    {
        await site.AskAsync(new { title = "Ten hours", approvers = new[] { "user:greta@example.com" }, timeoutMs = 36_000_000 });
        await using var greta = await Person.SignInAsync(site, "greta@example.com", path: null);
        // The clock of the browser is that of this machine, so here the service has another one.
        // Because the header has whole seconds, we add one, so that less than 4 h 30 min are left from the first moment on.
        var now = TimeProvider.System.GetUtcNow().AddHours(5.5).AddSeconds(1).ToString("R", CultureInfo.InvariantCulture);
        await greta.Page.RouteAsync("**/api/notifications/count", route => route.FulfillAsync(new()
        {
            Headers = new Dictionary<string, string>(StringComparer.Ordinal) { ["Date"] = now },
            ContentType = "application/json",
            Body = """{"unread":0}""",
        }));
        await greta.OpenAsync("/");
        await Expect(greta.Card("Ten hours").Locator("[data-deadline] time")).ToHaveTextAsync("4 h 29 min");
    }
}
