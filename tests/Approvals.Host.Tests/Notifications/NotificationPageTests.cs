using System.Net;
using System.Net.Http.Json;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.Notifications;

/// <summary>What the list of notifications says, and what counts as read.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed class NotificationPageTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Decision_is_told_with_its_outcome_and_who_made_it()
    {
        using var rae = await site.SignedInAsync("rae-told@company.com");
        using var ned = await site.SignedInAsync("ned-told@company.com");
        var id = await AskAsync(rae, "Refund 1001", "user:ned-told@company.com");
        (await ned.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", new { reason = "Paid twice" })).Status.ShouldBe(200);
        await Eventually.Async(async () => (await rae.GetAsync("/notifications")).Text.Contains("data-outcome=\"rejected\"", StringComparison.Ordinal), because: "the decision is not told");
        var page = WebUtility.HtmlDecode((await rae.GetAsync("/notifications")).Text);
        page.ShouldMatch("Rejected by [^·]*ned-told");
    }

    [Fact]
    public async Task Initiator_sees_an_automatic_rejection_with_its_reason()
    {
        using var ida = await site.SignedInAsync("ida-told@company.com");
        using var root = await site.SignedInAsync("root-told@company.com", "operator");
        var key = await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = "ci-told", roles = new[] { "requester" } });
        var rule = new { when = new { path = "", op = "exists" }, reason = "Deployments are frozen." };
        var body = new { title = "Deploy", initiator = "user:ida-told@company.com", autoReject = new[] { rule } };
        using var ci = site.Visitor();

        var created = await ci.SendAsync(
            HttpMethod.Post, "/api/approvals", JsonContent.Create(body),
            ("Authorization", "Bearer " + key.Json.GetProperty("key").GetString()));

        created.Status.ShouldBe(201, created.Text);
        await Eventually.Async(async () => (await ida.GetAsync("/notifications")).Text.Contains(rule.reason, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Vote_clears_what_had_happened_by_then_also_where_a_group_was_told()
    {
        using var kim = await site.SignedInAsync("kim-told@company.com", groups: "told");
        using var lou = await site.SignedInAsync("lou-told@company.com", groups: "told");
        using var cas = await site.SignedInAsync("cas-told@company.com");
        var id = await AskAsync(cas, "Ask the group", "group:told");
        await Eventually.Async(async () => await UnreadAsync(kim) == 1, because: "the request is not told");
        (await kim.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        await Eventually.Async(async () => (await lou.GetAsync("/notifications")).Text.Contains("data-outcome=\"approved\"", StringComparison.Ordinal), because: "the group is not told of the decision");
        (await UnreadAsync(lou)).ShouldBe(0, "the request no longer needs her");
        (await lou.GetAsync("/notifications")).Text.ShouldNotContain("Mark as read: Ask the group");
        (await UnreadAsync(cas)).ShouldBe(1, "the requester is waiting for the decision");
        (await UnreadAsync(kim)).ShouldBe(0, "it is her own");
        (await kim.GetAsync("/notifications?unread=true")).Text.ShouldContain("No unread notifications");
    }

    [Fact]
    public async Task Policy_change_is_described_without_JSON()
    {
        using var pia = await site.SignedInAsync("pia-told@company.com");
        using var root = await site.SignedInAsync("root-told@company.com", "operator");
        foreach (var (timeoutMs, label) in new[] { (3_600_000, "Ticket"), (7_200_000, "Issue") })
        {
            var policy = new
            {
                requesters = new[] { "service:worded-told" },
                approvers = new[] { "user:pia-told@company.com" },
                inputs = new[] { new { name = "ticket", type = "string", label } },
                timeoutMs,
            };
            var saved = await root.CallAsync(HttpMethod.Put, "/api/policies/worded-told", policy);
            saved.Status.ShouldBeLessThan(300, saved.Text);
        }

        await Eventually.Async(async () => (await pia.GetAsync("/notifications")).Text.Contains("worded-told", StringComparison.Ordinal));
        var page = WebUtility.HtmlDecode((await pia.GetAsync("/notifications")).Text);
        page.ShouldContain("Time to decide: 1 h → 2 h");
        page.ShouldContain("ticket: Ticket → ticket: Issue");
        page.ShouldNotContain("\"ticket\"");
    }

    private static async Task<string> AskAsync(BrowserClient person, string title, string approver)
    {
        var asked = await person.CallAsync(HttpMethod.Post, "/api/approvals", new { title, approvers = new[] { approver }, notifyChannels = new[] { "in-app" } });
        asked.Status.ShouldBe(201, asked.Text);
        return asked.Json.GetProperty("id").GetString()!;
    }

    private static async Task<int> UnreadAsync(BrowserClient person) => (await person.GetAsync("/api/notifications/count")).Json.GetProperty("unread").GetInt32();
}
