using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using static Approvals.Host.Tests.TwoPerson.AdminSite;

namespace Approvals.Host.Tests.TwoPerson;

/// <summary>Under two-person administration, the Reset page offers a replacement only if links cannot be emailed.</summary>
[Trait("Tier", "CI")]
public sealed class ResetWithoutEmailTests
{
    private static readonly string[] Roles = ["operator", "approver"];

    [Fact]
    public async Task Reset_with_a_replacement_links_to_both_requests_and_each_can_be_applied()
    {
        await using var site = await LocalSite.StartAsync("sqlite", ("Approvals:Admin:Approvers", "user:sam@example.com"));
        using var kim = await JoinAsync(site, "kim@example.com");
        (await JoinAsync(site, "lee@example.com")).Dispose();
        var run = await site.AskAsync("user:lee@example.com");
        (await kim.GetAsync("/people/invite")).VisibleText().ShouldMatch("needs another person.s approval.*Request approval");
        (await kim.GetAsync("/people/reset?name=lee@example.com")).VisibleText().ShouldMatch("A reset needs.*Request approval");

        var report = await LocalSite.SubmitAsync(
            kim, "/people/reset", ("name", "lee@example.com"), ("send", "false"), ("to", "kim@example.com"), ("requests", run[^36..]));

        report.VisibleText().ShouldMatch("The reset needs approval.*Deploy.*The replacement needs approval");
        var requests = RequestLinks.In(report).FindAll(link => link != run["/api".Length..]);
        requests.Count.ShouldBe(2);
        var (reset, replacement) = (requests[0], requests[1]);
        (await site.CallAsync(Sam, HttpMethod.Get, reset)).VisibleText().ShouldContain("removes any passkeys");

        // The reset shows a link once, so it waits for its proposer. The server applies the replacement by itself.
        (await site.CallAsync(Sam, HttpMethod.Post, $"/api{reset}/approve")).Status.ShouldBe(200);
        (await LocalSite.SubmitAsync(kim, reset + "/apply")).Status.ShouldBe(303);
        (await site.CallAsync(Sam, HttpMethod.Post, $"/api{replacement}/approve")).Status.ShouldBe(200);
        await ShowsAsync(kim, replacement, "This change was applied");

        (await site.SqlAsync("SELECT count(*) FROM admin_log WHERE type IN ('account.reset', 'request.approver-replaced')")).ShouldBe(2L);
    }

    private static async Task<BrowserClient> JoinAsync(LocalSite site, string name)
    {
        var request = RequestOf(await site.CallAsync(Omar, HttpMethod.Post, "/api/invitations", new { name, roles = Roles }));
        (await site.CallAsync(Sam, HttpMethod.Post, request + "/approve")).Status.ShouldBe(200);
        var applied = await site.CallAsync(Omar, HttpMethod.Post, request + "/apply");
        var link = new Uri(applied.Json.GetProperty("invitation").GetProperty("url").GetString()!).AbsolutePath;
        var browser = site.Host.Visitor();
        (await LocalSite.SubmitAsync(browser, link, ("password", LocalSite.Password))).Status.ShouldBe(303);
        return browser;
    }
}
