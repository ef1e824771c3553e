using System.Net;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.History;

/// <summary>The History, Statistics, Audit and System status pages.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class ReportPageTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task History_row_leads_back_to_the_filtered_list_even_after_a_live_update()
    {
        using var rita = await site.SignedInAsync("rita-reports@company.com", "requester");
        var request = new { title = "Go back", approvers = new[] { "user:ann-reports@company.com" }, workflowId = "reports" };
        var id = (await rita.CallAsync(HttpMethod.Post, "/api/approvals", request)).Json.GetProperty("id").GetString();
        (await rita.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/cancel")).Status.ShouldBe(200);
        const string List = "/history?workflow=reports";

        foreach (var path in (string[])[List, $"{List}&ids={id}"])
        {
            var page = Uri.UnescapeDataString(WebUtility.HtmlDecode((await rita.GetAsync(path)).Text));
            page.ShouldContain($"href=\"/approvals/{id}?back={List}\"", Case.Sensitive, path);
        }
    }

    [Fact]
    public async Task History_names_the_filters_that_its_menu_hides()
    {
        using var rita = await site.SignedInAsync("rita-reports@company.com", "requester");

        var page = await rita.TextAsync("/history?priority=high&tag=team:core&own=true");

        page.ShouldContain("Priority: High Tag: team:core Requests: Only yours");
    }

    [Theory]
    [InlineData("/history", "Any time")]
    [InlineData("/history?from=2020-01-02", "Since 2 Jan 2020")]
    [InlineData("/statistics", "Last 30 days")]
    [InlineData("/statistics?days=7", "Last 7 days")]
    [InlineData("/statistics?days=3&to=2020-01-10", "8 Jan 2020 to 10 Jan 2020")]
    [InlineData("/audit?from=2020-01-02&to=2020-02-03", "2 Jan 2020 to 3 Feb 2020")]
    [InlineData("/audit/evidence?from=2020-01-02&to=2020-02-03", "2 Jan 2020 to 3 Feb 2020")]
    public async Task One_control_shows_the_period(string path, string period)
    {
        using var aud = await site.SignedInAsync("aud-reports@company.com", "auditor");

        var page = await aud.GetAsync(path);

        page.VisibleText().ShouldContain("Period: " + period);
        page.Text.Split("name=\"from\"").Length.ShouldBe(2);
    }

    [Fact]
    public async Task Audit_page_explains_a_period_that_ends_before_it_starts()
    {
        using var aud = await site.SignedInAsync("aud-reports@company.com", "auditor");

        foreach (var page in (string[])["/audit", "/audit/evidence"])
            (await aud.TextAsync(page + "?from=2020-02-03&to=2020-01-02")).ShouldContain("The start date is after the end date.");
    }

    [Fact]
    public async Task System_status_of_a_single_server_omits_cluster_details_and_warns_before_a_drain()
    {
        using var root = await site.SignedInAsync("root-reports@company.com", "operator");

        var page = await root.GetAsync("/cluster");

        page.VisibleText().ShouldContain("Server Name Status Version Started Timers In memory");
        page.Text.ShouldNotContain("class=\"shards\"");
        page.VisibleText().ShouldContain("No other node is up to take over.");
    }
}
