using Approvals.Ui.Tests.Support;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

/// <summary>Has a dedicated site, because its freeze covers every request.</summary>
public sealed class HeldRequestTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string Reason = "Year-end close: no changes to billing";

    [Fact]
    public async Task Phone_shows_the_SQL_without_scrolling_and_the_freeze_once()
    {
        await site.OperateAsync("/api/freezes", new { reason = Reason });
        var context = new
        {
            command = (string[])["psql", "shop", "-f", "fix.sql"],
            workingDirectory = "/srv/shop",
            host = "runner-1",
            commandFiles = new[] { new { name = "fix.sql", content = "UPDATE orders SET paid = 1 WHERE id = 7;" } },
            checkout = new { commit = "1234567", uncommitted = (string[])[], uncommittedCount = 0, exempt = (string[])[] },
            ci = new { repository = "example/shop", @ref = "refs/heads/main", commit = "1234567" },
        };
        var body = new { title = "Mark order 7 as paid", approvers = (string[])["user:pia@example.com"], validForMs = 3_600_000, context };
        var path = "/approvals/" + await site.AskAsync(body, "job@example.com");
        await using var pia = await Person.SignInAsync(
            site, "pia@example.com", new() { ViewportSize = new() { Width = 390, Height = 844 } }, path: path);

        await CheckAsync(pia, "before the vote");
        await pia.ApproveAsync();
        await Expect(pia.Page.Locator("[data-result]")).ToBeAttachedAsync();
        await pia.Page.SetViewportSizeAsync(390, 844);
        await pia.OpenAsync(path);
        await CheckAsync(pia, "on hold");
    }

    private static async Task CheckAsync(Person person, string when)
    {
        var sql = await person.Page.Locator(".brief pre", new() { HasText = "UPDATE orders" }).BoundingBoxAsync();
        var bar = await person.Page.Locator(".bar").BoundingBoxAsync();
        (await person.Page.EvaluateAsync<int>("scrollY")).ShouldBe(0);
        (sql!.Y + sql.Height).ShouldBeLessThanOrEqualTo(Math.Min(bar!.Y, 844), when);
        (await person.Page.Locator("body").InnerTextAsync()).Split(Reason).Length.ShouldBe(2, when);
        (await person.ViolationsAsync(when)).ShouldBeEmpty();
    }
}
