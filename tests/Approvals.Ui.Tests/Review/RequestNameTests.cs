using Approvals.Ui.Tests.Support;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace Approvals.Ui.Tests.Review;

[Trait("Tier", "Release")]
public sealed class RequestNameTests(SqliteTestSite site) : IClassFixture<SqliteTestSite>
{
    private const string Pia = "pia@example.com";
    private const string LongSubject = "Skip 3-D Secure for returning customers whose card was verified within the last ninety days";

    private string key = "";
    private int commits;

    [Fact]
    public async Task Deployments_have_two_lines_in_History_and_their_names_fit_every_layout()
    {
        var policy = new { requesters = (string[])["service:ci"], approvers = (string[])["user:" + Pia], environment = "production" };
        await site.PutPolicyAsync("production-deploy", policy);
        var created = await site.OperateAsync("/api/keys", new { name = "ci", roles = (string[])["requester"] });
        key = created.GetProperty("key").GetString()!;
        await DeployAsync("cart", "Add gift cards", "succeeded");
        await DeployAsync("shop", LongSubject, "failed");
        await DeployAsync("shop", "Round invoices", "succeeded", isRollback: true);
        await AskAsync("cart", "Fix the search");
        var pending = await AskAsync("billing", LongSubject);
        var desktop = new BrowserNewContextOptions { ViewportSize = new() { Width = 1280, Height = 800 } };
        await using var pia = await Person.SignInAsync(site, Pia, desktop, roles: "approver,auditor", path: "/history");

        var rows = pia.Page.Locator("tbody tr");
        await Expect(rows.Locator(".pill")).ToHaveTextAsync(["Rollback", "Succeeded", "Failed", "Succeeded"]);
        var lines = await rows.EvaluateAllAsync<double[]>("""
            rows => rows.map(row => {
              const style = getComputedStyle(row.cells[0]);
              return (row.clientHeight - parseFloat(style.paddingTop) - parseFloat(style.paddingBottom)) / parseFloat(style.lineHeight);
            })
            """);
        lines.Select(count => Math.Round(count)).ShouldBe([2, 2, 2]);

        var faults = await pia.Page.FaultsInEveryLayoutAsync("names-history");
        await pia.OpenAsync($"/approvals/{pending}/approve");
        await Expect(pia.Page.Locator(".question")).ToHaveTextAsync($"Approve ./deploy.sh · billing in production: {LongSubject}?");
        faults.AddRange(await pia.Page.FaultsInEveryLayoutAsync("names-question"));
        string[] paths = [$"/approvals/{pending}/request-changes", $"/approvals/{pending}/context", "/statistics", "/notifications"];
        foreach (var path in paths)
        {
            await pia.OpenAsync(path);
            await Expect(pia.Page.Locator("main")).ToContainTextAsync("billing in production: Skip 3-D Secure");
            faults.AddRange(await pia.Page.FaultsInEveryLayoutAsync("names-" + path.Split('/')[^1]));
        }

        faults.ShouldBeEmpty();
    }

    private async Task<string> AskAsync(string service, string subject, bool isRollback = false)
    {
        var commit = new { id = new string((char)('a' + commits++), 40), subject, at = "2020-03-02T10:00:00Z" };
        var source = new { repository = "https://github.com/acme/shop", @ref = "main", commits = new[] { commit } };
        var body = new { title = "./deploy.sh", service, source, rollback = isRollback, initiator = "user:bob-gh", workflowId = "deploy" };
        return (await site.PostWithKeyAsync(key, "/api/approvals", body)).GetProperty("id").GetString()!;
    }

    private async Task DeployAsync(string service, string subject, string outcome, bool isRollback = false)
    {
        var id = await AskAsync(service, subject, isRollback);
        await site.ApproveAsync(id, Pia);
        await site.PostWithKeyAsync(key, $"/api/approvals/{id}/start", new { reportsResult = true });
        await site.PostWithKeyAsync(key, $"/api/approvals/{id}/result", new { outcome });
    }
}
