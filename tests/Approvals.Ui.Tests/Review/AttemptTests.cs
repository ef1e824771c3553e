using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

[Trait("Tier", "Release")]
public sealed class AttemptTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string Pia = "pia@example.com";
    private const string Job = "job@example.com";

    [Fact]
    public async Task Open_page_follows_a_failed_action_through_its_next_attempt()
    {
        var id = await site.AskAsync(new { title = "Deploy the shop", approvers = (string[])["user:" + Pia] }, Job);
        await site.ApproveAsync(id, Pia);
        await site.ReplayAsync(id, Job);
        await site.ReportAttemptAsync(id, Job, new { outcome = "failed", exitCode = 1, message = "The health check timed out." });
        await using var pia = await Person.SignInAsync(site, Pia, path: "/approvals/" + id);
        await Expect(pia.Page.GetByRole(AriaRole.Link, new() { Name = "Revoke approval" })).ToBeVisibleAsync();

        await site.ReplayAsync(id, Job);

        await Expect(pia.Page.Locator("[data-started]")).ToContainTextAsync("Started the second attempt");
        await Expect(pia.Page.Locator("#reported-result")).ToHaveCountAsync(0);
        var faults = await pia.Page.FaultsInEveryLayoutAsync("attempt-running");

        await site.ReportAttemptAsync(id, Job, new { outcome = "succeeded" });

        await Expect(pia.Page.Locator("#reported-result")).ToContainTextAsync("Succeeded on the second attempt.");
        faults.AddRange(await pia.Page.FaultsInEveryLayoutAsync("attempt-succeeded"));
        await pia.Page.GotoAsync(new Uri(new Uri(pia.Page.Url), "/history").AbsoluteUri);
        faults.AddRange(await pia.Page.FaultsInEveryLayoutAsync("attempt-history"));
        faults.ShouldBeEmpty();
    }
}
