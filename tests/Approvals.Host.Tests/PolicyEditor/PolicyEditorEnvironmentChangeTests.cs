using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.PolicyEditor;

[Collection(WithBrowserTestHost.Name)]
public sealed class PolicyEditorEnvironmentChangeTests(SharedBrowserTestHost shared)
{
    [Fact]
    public async Task Editor_counts_the_requests_that_a_change_stops_and_refuses_it_during_a_run()
    {
        const string Rules = "'environment':'staging','approvers':['group:a'],'autoApprove':{'path':'/build','op':'eq','value':1}";
        using var editor = await EditorSession.OpenAsync(shared.Site, "moving", Rules);
        using var requester = await shared.Site.SignedInAsync("moving@company.com", "requester");
        var running = await AskAsync(requester, "moving-shop");
        await AskAsync(requester, "moving-billing");
        (await requester.CallAsync(HttpMethod.Post, running + "/start", new { reportsResult = true })).Status.ShouldBe(200);
        await editor.ClickAsync("review", ("description", "Same environment"));
        editor.Text.ShouldNotContain("Changing the environment");

        await editor.ClickAsync("review", ("environment", "production"));
        editor.Text.ShouldContain("Changing the environment stops 1 earlier request from");
        await editor.ClickAsync("save");

        editor.Page.Status.ShouldBe(409);
        editor.Page.Text.ShouldMatch(@"cannot change while <a href=""/approvals/[0-9a-f-]{36}"">another request</a> is running");
        (await requester.CallAsync(HttpMethod.Post, running + "/result", new { outcome = "succeeded" })).Status.ShouldBe(200);
        await editor.SaveAsync();
        await editor.ShouldHaveStoredAsync("environment", "'production'");
    }

    private static async Task<string> AskAsync(BrowserClient requester, string service)
    {
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", new { service, context = new { build = 1 } });
        return $"/api/approvals/{created.Json.GetProperty("id")}";
    }
}
