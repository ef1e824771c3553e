using System.Net;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.History;

/// <summary>History and Statistics hide automatic approvals by default.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed class AutomaticApprovalPageTests(SharedBrowserTestHost shared)
{
    private const string Show = "Show automatic approvals";
    private const string Hidden = "Automatic approvals are hidden.";
    private const string Approver = "ann-automatic@company.com";

    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task History_and_its_export_show_automatic_approvals_after_one_click()
    {
        using var rita = await site.SignedInAsync("rita-automatic@company.com", "requester");
        var automatic = await AskAsync(rita, isSafe: true);
        (await rita.TextAsync("/history")).ShouldContain("No decisions by people yet");
        var cancelled = await AskAsync(rita, isSafe: false);
        (await rita.CallAsync(HttpMethod.Post, $"/api/approvals/{cancelled}/cancel")).Status.ShouldBe(200);

        var first = await rita.GetAsync("/history");
        var second = await rita.GetAsync(LinkOf(first, Show));

        first.Text.ShouldContain(Hidden);
        foreach (var list in new[] { first, await rita.GetAsync(LinkOf(first, "Download CSV")) })
        {
            list.Text.ShouldContain(cancelled);
            list.Text.ShouldNotContain(automatic);
        }

        second.Text.ShouldContain("name=\"automatic\" value=\"all\"");
        foreach (var list in new[] { second, await rita.GetAsync(LinkOf(second, "Download CSV")) })
        {
            list.Text.ShouldContain(cancelled);
            list.Text.ShouldContain(automatic);
        }

        LinkOf(second, "Hide automatic approvals").ShouldBe("/history");
        (await rita.GetAsync($"/history?ids={automatic}")).Text.ShouldNotContain("data-belongs");
        (await rita.GetAsync($"/history?automatic=all&ids={automatic}")).Text.ShouldContain("data-belongs");
        (await rita.GetAsync(LinkOf(await rita.GetAsync("/requests"), "View all decided"))).Text.ShouldContain(automatic);
    }

    [Fact]
    public async Task History_hides_nothing_from_a_search_for_an_ID_or_a_cause()
    {
        using var sam = await site.SignedInAsync("sam-automatic@company.com", "requester");
        var id = await AskAsync(sam, isSafe: true);

        foreach (var query in new[] { "q=" + id, "q=" + Uri.EscapeDataString($"https://gate.example.com/approvals/{id}"), "cause=auto" })
        {
            var page = await sam.GetAsync("/history?" + query);
            page.Text.ShouldContain($"id=\"h-{id}\"", customMessage: query);
            page.Text.ShouldNotContain(Hidden, customMessage: query);
            LinkOf(page, "Download CSV").ShouldNotContain("automatic=");
        }

        (await sam.GetAsync("/history?q=" + id[^8..])).Text.ShouldNotContain(Hidden);
    }

    [Fact]
    public async Task Statistics_of_a_policy_link_to_the_requests_that_they_count()
    {
        using var root = await site.SignedInAsync("root-automatic@company.com", "operator, requester");
        var policy = new
        {
            stages = new[] { new { rules = new[] { new { from = new[] { "user:" + Approver }, min = 1 } } } },
            autoApprove = new { path = "/safe", op = "eq", value = true },
        };
        (await root.CallAsync(HttpMethod.Put, "/api/policies/automatic-pages", policy)).Status.ShouldBe(201);
        var body = new { title = "List files", policy = "automatic-pages", context = new { safe = true } };
        var id = (await root.CallAsync(HttpMethod.Post, "/api/approvals", body)).Json.GetProperty("id").GetString()!;

        var hidden = await root.GetAsync("/statistics?policy=automatic-pages");
        var everything = await root.GetAsync("/statistics?automatic=all");
        var shown = await root.GetAsync(LinkOf(everything, "automatic-pages"));

        hidden.Text.ShouldContain("No matching requests in this period");
        hidden.Text.ShouldContain(Hidden);
        LinkOf(hidden, Show).ShouldEndWith("&policy=automatic-pages&automatic=all");
        shown.Text.ShouldContain("By policy");
        shown.Text.ShouldNotContain("No workflow");
        var total = LinkOf(shown, "1");
        total.ShouldEndWith("&dates=created&policy=automatic-pages&automatic=all");
        (await root.GetAsync(total)).Text.ShouldContain(id);
    }

    private static async Task<string> AskAsync(BrowserClient requester, bool isSafe)
    {
        var request = new
        {
            title = "Run a command",
            approvers = new[] { "user:" + Approver },
            autoApprove = new { path = "/safe", op = "eq", value = true },
            context = new { safe = isSafe },
        };
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", request);
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString()!;
    }

    /// <summary>The URL of the first link with exactly this text.</summary>
    private static string LinkOf(BrowserResponse page, string text)
    {
        var pattern = $"href=\"(?<url>[^\"]+)\"[^>]*>{Regex.Escape(text)}</a>";
        var link = Regex.Match(page.Text, pattern, RegexOptions.ExplicitCapture, Timeout.InfiniteTimeSpan);
        link.Success.ShouldBeTrue($"The page has no link '{text}'.");
        return WebUtility.HtmlDecode(link.Groups["url"].Value);
    }
}
