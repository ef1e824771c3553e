using System.Net;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Inbox;

/// <summary>Inbox rows, the first page of each role, and the way back from a request to its list.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class InboxPageTests(SharedBrowserTestHost shared)
{
    private const string Rejected = "?back=%2Fhistory%3Fstatus%3Drejected";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Warning_takes_the_place_of_the_fact()
    {
        using var ann = await site.SignedInAsync("ann-rows@company.com");
        var plain = await AskAsync(ann, "ann-rows", new { region = "eu", size = 3 });
        var risky = await AskAsync(ann, "ann-rows", new { region = "eu", sql = "DROP TABLE a", undo = new { sql = "TRUNCATE b" } });

        (await ann.TextAsync("/?ids=" + plain)).ShouldContain("region: eu");
        var row = (await ann.GetAsync("/?ids=" + risky)).Text;
        row.ShouldMatch("class=\"card-warning\">.*SQL: Contains 1 DROP statement and 1 more warning<");
        row.ShouldNotContain("region");
    }

    [Theory]
    [InlineData("approver", "Inbox")]
    [InlineData("requester", "My requests")]
    [InlineData("requester, auditor", "My requests")]
    [InlineData("auditor", "History")]
    public async Task Each_role_has_a_useful_first_page(string roles, string title)
    {
        using var user = await site.SignedInAsync($"home-{roles.Length}@company.com", roles);

        var home = await user.GetAsync("/");

        var page = home.Status == 303 ? await user.GetAsync(home.Header("Location")!) : home;
        page.Text.ShouldContain($"<title>{title} ");
    }

    [Fact]
    [Trait("Tier", "CI")]
    public async Task Operator_starts_with_the_checklist_and_then_with_the_system_status()
    {
        await using var fresh = BrowserTestHost.Start();
        using var root = await fresh.SignedInAsync("root@company.com", "operator");
        var home = await root.GetAsync("/");
        home.Text.ShouldContain("data-checklist");

        (await root.SubmitAsync(home, "/setup/dismiss")).Status.ShouldBe(303);

        (await root.GetAsync("/")).Header("Location").ShouldBe("/cluster");
    }

    [Theory]
    [InlineData("/history?status=rejected&q=a%20b", "/history?status=rejected&q=a%20b", "History")]
    [InlineData("/history?ids=1&own=true", "/history?own=true", "History")]
    [InlineData("/notifications?unread=true", "/notifications?unread=true", "Notifications")]
    [InlineData("/requests", "/requests", "My requests")]
    [InlineData("/statistics?days=7", "/statistics?days=7", "Statistics")]
    [InlineData("/deliveries?done=1", "/deliveries", "Deliveries")]
    [InlineData("/agents", "/agents", "Agents")]
    [InlineData("/policies/refunds", "/policies/refunds", "refunds")]
    public async Task Request_from_a_list_leads_back_to_it_and_has_no_queue(string back, string path, string label)
    {
        using var ann = await site.SignedInAsync("ann-back@company.com", "requester, approver, operator");
        var id = await AskAsync(ann, "ann-back");

        var page = await ann.GetAsync($"/approvals/{id}?back={Uri.EscapeDataString(back)}");

        WebUtility.HtmlDecode(page.Text).ShouldContain($"href=\"{path}\" data-origin");
        page.Text.ShouldMatch($"data-origin><svg.*?</svg>{label}</a>");
        page.Text.ShouldNotContain("id=\"queue\"");
    }

    [Theory]
    [InlineData("https://example.com/history")]
    [InlineData("//example.com/history")]
    [InlineData("/\\example.com")]
    [InlineData("/history/../sign-in")]
    [InlineData("/history.csv")]
    [InlineData("/policies/a b")]
    [InlineData("/deliveries")]
    [InlineData("")]
    public async Task Anything_but_a_list_that_the_user_can_open_is_ignored(string back)
    {
        using var ann = await site.SignedInAsync("ann-elsewhere@company.com");
        var id = await AskAsync(ann, "ann-elsewhere");

        var page = await ann.GetAsync($"/approvals/{id}?back={Uri.EscapeDataString(back)}");

        page.Text.ShouldNotContain("data-origin");
        page.Text.ShouldContain("id=\"queue\"");
    }

    [Fact]
    public async Task Links_and_forms_of_a_request_keep_the_list()
    {
        using var ann = await site.SignedInAsync("ann-kept@company.com");
        var address = "/approvals/" + await AskAsync(ann, "ann-kept");
        var referrer = ("Referer", new Uri(site.Url, address + Rejected).AbsoluteUri);
        (string, string)[] comment = [await ann.FormTokenAsync(address), ("text", "Fine")];

        foreach (var part in (string[])["/approve", "/review", "/timeline"])
            (await ann.GetAsync(address + part, referrer)).Header("Location").ShouldBe(address + part + Rejected);
        var redirect = await ann.PostFormAsync(address + "/comment", comment, referrer);
        var done = await ann.PostFormAsync(redirect.Header("Location")!, comment, referrer);

        redirect.Status.ShouldBe(307);
        done.Header("Location").ShouldBe($"{address}?done=comment&{Rejected[1..]}");
        (await ann.GetAsync("/api" + address)).Json.GetProperty("comments").GetArrayLength().ShouldBe(1);
        (await ann.GetAsync(address, referrer, ("X-Fragment", "1"))).Status.ShouldBe(200);
    }

    private static async Task<string> AskAsync(BrowserClient user, string name, object? context = null)
    {
        string[] approvers = [$"user:{name}@company.com"];
        var request = new { title = "Change", approvers, allowSelfApproval = true, context = context ?? new { } };
        var created = await user.CallAsync(HttpMethod.Post, "/api/approvals", request);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString()!;
    }
}
