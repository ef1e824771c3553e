using System.Net;
using System.Text.Json.Nodes;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;

namespace Approvals.Host.Tests.History;

/// <summary>Filters, search and user-supplied text on the pages for requesters, operators and auditors.</summary>
[Trait("Tier", "CI")]
public sealed class RolePageTests
{
    private const string Hostile = "</textarea>\"'><img src=x onerror=alert(1)>";

    [Fact]
    public async Task Text_of_users_stays_text_and_every_filter_finds_its_rows()
    {
        await using var site = BrowserTestHost.Start(
            ("Channels:MaxGroupRecipients", "0"),
            ("Channels:Email:Host", "127.0.0.1"), ("Channels:Email:Port", $"{Ports.Free()}"), ("Channels:Email:FromEmail", "a@example.com"), ("PublicUrl", "http://127.0.0.1"));
        using var root = await site.SignedInAsync("root@company.com", "requester, approver, operator, auditor", "payments");
        var form = new[] { new { name = "choice", label = Hostile, type = "choice", choices = new[] { Hostile } } };
        var stages = new[] { new { name = Hostile, rules = new[] { new { from = new[] { "group:payments" } } } } };
        var policy = new { description = Hostile, form, stages, allowSelfApproval = true, notifyChannels = new[] { "email", "in-app" } };
        (await root.CallAsync(HttpMethod.Put, "/api/policies/wire-transfers?source=" + Uri.EscapeDataString(Hostile), policy)).Status.ShouldBe(201);
        var request = new { title = Hostile, description = Hostile, policy = "wire-transfers", context = new { choice = Hostile, iban = "DE89370400" }, highlights = new[] { new { path = "/iban", label = "IBAN" } } };
        var (rejected, pending) = (await CreateAsync(root, request), await CreateAsync(root, request));
        (await root.CallAsync(HttpMethod.Post, $"/api/approvals/{pending}/comments", new { text = $"**{Hostile}** [link](javascript:alert(1))" })).Status.ShouldBeOneOf(200, 201);
        (await root.CallAsync(HttpMethod.Post, $"/api/approvals/{rejected}/reject", new { reason = Hostile })).Status.ShouldBe(200);
        (await root.CallAsync(HttpMethod.Post, "/api/keys", new { name = "bot", roles = new[] { "requester" }, agent = new { owner = "user:root@company.com", run = Hostile } })).Status.ShouldBe(201);
        await Eventually.Async(async () => (await root.GetAsync("/api/deliveries?status=failed")).Text.Contains(pending, StringComparison.Ordinal), TimeSpan.FromSeconds(60), "the email did not fail");

        foreach (var path in (string[])["/requests", $"/approvals/new?from={rejected}", $"/approvals/{pending}", "/policies/wire-transfers", "/policies/wire-transfers/edit", "/deliveries", "/agents", "/history"])
            ShouldBeText(await root.GetAsync(path), path);
        ShouldBeText(await root.SubmitAsync(await root.GetAsync($"/approvals/new?from={rejected}"), "/approvals/new"), "the preview");
        const string Editor = "/policies/wire-transfers/edit";
        ShouldBeText(await root.SubmitAsync(await root.GetAsync(Editor), Editor, ("approvers-0", "ann@company.com"), ("action", "review")), "the review");
        ShouldBeText(await root.SubmitAsync(await root.GetAsync(Editor), Editor, ("action", "json")), "the JSON view");

        (await root.TextAsync("/cluster")).ShouldContain("group:payments has no address.");
        foreach (var query in (string[])["policy=wire-transfers", "cause=votes", "requester=root@company.com", "approver=ROOT@company.com", "q=wire-transfers", "q=root", "q=DE89370400", "own=true"])
        {
            (await root.GetAsync("/history?" + query)).Text.ShouldContain($"/api/approvals/{rejected}/receipt", customMessage: query);
            (await root.GetAsync("/api/approvals/history?" + query)).Text.ShouldContain(rejected, customMessage: query);
        }

        foreach (var query in (string[])["policy=other", "cause=timeout", "requester=ann@company.com", "q=company.com", "from=2020-01-01&to=2020-03-31&dates=created"])
            (await root.GetAsync("/history?" + query)).Text.ShouldNotContain(rejected, customMessage: query);
        (await root.TextAsync("/statistics?from=2020-01-01&to=2019-01-01")).ShouldContain("The start date is after the end date.");
    }

    [Theory]
    [InlineData("Bob Meyer", "Bob Meyer")]
    [InlineData("cfo@company.com", "bob")]
    public async Task Request_shows_display_names_and_markdown_and_notifications_say_who_did_what(string displayName, string shown)
    {
        await using var site = BrowserTestHost.Start();
        using var rita = await site.SignedInAsync("rita@company.com", "requester");
        using var ann = await site.SignedInAsync("ann@company.com", "approver");
        using var bob = site.Visitor();
        var expires = TimeProvider.System.GetUtcNow().AddHours(1).ToUnixTimeSeconds();
        var token = Tokens.Of(new { iss = "https://id.company.com", sub = "bob@company.com", name = displayName, roles = new[] { "approver" }, exp = expires });
        (await bob.GetAsync("/api/me", ("Authorization", "Bearer " + token))).Status.ShouldBe(200);
        var id = await CreateAsync(rita, new { title = "Deploy", approvers = new[] { "user:ann@company.com", "user:bob@company.com" }, requireMinApprovers = 2, link = "https://ci.example.com/runs/7" });

        (await bob.SendAsync(HttpMethod.Post, $"/api/approvals/{id}/approve", null, ("Authorization", "Bearer " + token))).Status.ShouldBe(200);
        await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/comments", new { text = "Is this **tested**?" });

        var page = await ann.GetAsync($"/approvals/{id}");
        page.VisibleText().ShouldMatch($"ci.example.com .*Approved by {shown} ; waiting for ann");
        page.Text.ShouldContain("<strong>tested</strong>");
        (await ann.GetAsync("/waiting")).Text.ShouldBe("1");
        await Eventually.Async(async () => (await rita.TextAsync("/notifications")).Contains("ann commented", StringComparison.Ordinal));
        (await rita.GetAsync($"/approvals/{id}")).Text.ShouldContain("href=\"/requests\" data-origin");
    }

    private static void ShouldBeText(BrowserResponse page, string where)
    {
        page.Status.ShouldBe(200, where);
        WebUtility.HtmlDecode(page.Text).ShouldContain("onerror=alert(1)", customMessage: where);
        page.Text.ShouldNotContain("<img src=x", customMessage: where);
        page.Text.ShouldNotContain("href=\"javascript:", customMessage: where);
    }

    private static async Task<string> CreateAsync(BrowserClient requester, object request)
    {
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", request);
        created.Status.ShouldBe(201, created.Text);
        return (string)JsonNode.Parse(created.Text)!["id"]!;
    }
}
