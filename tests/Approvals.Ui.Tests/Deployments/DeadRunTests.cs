using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Deployments;

[Trait("Tier", "Release")]
public sealed class DeadRunTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string Pia = "pia@example.com";

    [Fact]
    public async Task Approver_releases_a_dead_run_on_its_page()
    {
        var body = new { title = "Deploy the shop", approvers = (string[])["user:" + Pia], concurrency = "shop" };
        var id = await site.AskAsync(body, "job@example.com");
        await site.ApproveAsync(id, Pia);
        await site.StartAsync(id, "job@example.com");
        await using var pia = await Person.SignInAsync(site, Pia, path: "/approvals/" + id);
        var faults = await pia.Page.FaultsInEveryLayoutAsync("run-holding");

        await pia.Page.GetByRole(AriaRole.Link, new() { Name = "Release this run" }).ClickAsync();
        await pia.Page.Locator("#act-reason").FillAsync("The runner was lost.");
        await pia.Page.GetByRole(AriaRole.Button, new() { Name = "Release the run" }).ClickAsync();

        await Expect(pia.Page.Locator("[data-started]")).ToContainTextAsync("Released without a result.");
        faults.AddRange(await pia.Page.FaultsInEveryLayoutAsync("run-released"));
        faults.ShouldBeEmpty();
    }
}
