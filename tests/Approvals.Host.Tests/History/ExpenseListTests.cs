using System.Net;
using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.History;

/// <summary>History and Statistics for a team that has an expense form and no workflows.</summary>
[Trait("Tier", "CI")]
public sealed class ExpenseListTests
{
    private static readonly string Secret = "ghp_" + string.Concat(Enumerable.Repeat("a1B2c3", 6));

    public static TheoryData<string> Databases => Providers;

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task Search_finds_a_surname_or_an_amount_only_in_readable_requests(string provider)
    {
        await using var site = await StartWithPolicyAsync(provider);
        using var ann = await site.JoinWithFullNameAsync("ann@example.com", "Ann Lee");
        using var bob = await site.JoinWithFullNameAsync("bob@example.com", "Bob Ruiz");
        using var eva = await site.JoinWithFullNameAsync("eva@example.com", "Eva Núñez-Öst");
        var train = await DecideAsync(bob, "Train", new { amount = 640, note = Secret });
        var gift = await DecideAsync(eva, "Gift for Ruiz", new { amount = 1499.5 });
        var pending = await AskAsync(bob, "Taxi", new { amount = 20 });

        await ShouldFindAsync(ann, ["Ruiz", "rui"], train, gift);
        await ShouldFindAsync(ann, ["640", "640 EUR", "Bob Ruiz", "ruiz 640", "train ruiz"], train);
        await ShouldFindAsync(ann, ["nunez", "Öst", "Núñez Ruiz", "1499", "1,499.50"], gift);
        await ShouldFindAsync(ann, ["uiz", "Lee", "nunez 640", Secret[..8]]);
        await ShouldFindAsync(bob, ["nunez", "1499"]);
        (await ann.GetAsync("/api/approvals/pending?q=ruiz")).Text.ShouldContain(pending);

        await site.SqlAsync("UPDATE people SET display_name = 'Bob Stone' WHERE display_name = 'Bob Ruiz'");
        await ShouldFindAsync(ann, ["Ruiz"], gift);
        await ShouldFindAsync(ann, ["Stone"], train);

        (await site.CallAsync(Operator, HttpMethod.Post, $"/api/approvals/{train}/erase", new { reason = "Asked" })).Status.ShouldBe(200);
        await ShouldFindAsync(ann, ["Stone", "640"]);
        (await ann.TextAsync("/history")).ShouldNotContain("640 EUR");

        async Task ShouldFindAsync(BrowserClient reader, string[] searches, params string[] expected)
        {
            var paths = searches.Select(Uri.EscapeDataString).SelectMany(q => new[] { "/history?q=" + q, "/history.csv?q=" + q });
            foreach (var path in paths)
            {
                var page = await reader.GetAsync(path);
                page.Status.ShouldBe(200, path);
                var found = new[] { train, gift, pending }.Where(id => page.Text.Contains(id, StringComparison.Ordinal));
                found.ShouldBe(expected, ignoreOrder: true, path);
            }
        }
    }

    [Fact]
    public async Task History_shows_the_policy_the_masked_key_fact_and_one_status_filter()
    {
        await using var site = await StartWithPolicyAsync("sqlite");
        using var bob = await site.JoinAsync("bob@example.com", ["requester"]);
        await DecideAsync(bob, "Train", new { amount = 640 });
        await DecideAsync(bob, "License", new { note = Secret });

        var page = await bob.GetAsync("/history");

        page.VisibleText().ShouldMatch("Train ?Policy expenses Amount: 640 EUR");
        page.VisibleText().ShouldMatch(@"Note: ghp_ ?\[masked secret");
        page.Text.ShouldNotContain(Secret);
        page.Text.ShouldNotMatch("name=\"(cause|effectiveStatus)\"");
        var combined = await bob.GetAsync("/history?status=rejected&cause=timeout");
        combined.Text.ShouldContain("selected>Rejected and Timed out<");
        combined.VisibleText().ShouldContain("Status: Rejected and Timed out");
    }

    [Fact]
    public async Task Statistics_are_by_policy_and_link_only_the_decided_part_of_a_total_to_History()
    {
        await using var site = await StartWithPolicyAsync("sqlite");
        using var bob = await site.JoinAsync("bob@example.com", ["requester", "auditor"]);
        await DecideAsync(bob, "Train", new { amount = 640 });
        await AskAsync(bob, "Taxi", new { amount = 20 });

        var page = await bob.GetAsync("/statistics");

        page.VisibleText().ShouldMatch("By policy.* expenses 2 0 0 1 1 ");
        page.VisibleText().ShouldNotContain("workflow");
        page.Text.ShouldContain(">1 decided</a>");
        page.Text.ShouldNotContain(">2</a>");
    }

    [Fact]
    public async Task Statistics_name_the_total_of_each_share_and_filter_the_pending_requests()
    {
        await using var site = await StartWithPolicyAsync("sqlite");
        using var bob = await site.JoinAsync("bob@example.com", ["requester", "auditor"]);
        await DecideAsync(bob, "Train", new { amount = 640 });
        await AskAsync(bob, "Taxi", new { amount = 20 });

        var page = await bob.GetAsync("/statistics?policy=expenses");

        page.VisibleText().ShouldMatch("Timed out 0.0% of 1 decided request .*Escalated 0.0% of 2 requests");
        page.VisibleText().ShouldContain("1 request is waiting for a decision. Filtered by policy expenses.");
        page.Text.ShouldContain("1 decision from");
        foreach (var filter in (string[])["policy", "service", "environment"])
            (await bob.TextAsync($"/statistics?{filter}=other")).ShouldContain("No requests are waiting", Case.Sensitive, filter);
    }

    [Fact]
    public async Task History_offers_the_export_with_form_fields_even_after_the_policy_is_deleted()
    {
        await using var site = await StartWithPolicyAsync("sqlite");
        using var ann = await site.JoinAsync("ann@example.com", ["approver"]);
        using var bob = await site.JoinAsync("bob@example.com", ["requester", "auditor"]);
        var id = await AskAsync(bob, "Train", new { amount = 640 });
        (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/approve")).Status.ShouldBe(200);
        const string Export = "/history.csv?policy=expenses&automatic=false";
        (await ann.TextAsync("/history")).ShouldContain("Download CSV with form fields: expenses");

        (await site.CallAsync(Operator, HttpMethod.Delete, "/api/policies/expenses")).Status.ShouldBe(204);

        foreach (var reader in (BrowserClient[])[ann, bob])
        {
            var page = await reader.GetAsync("/history");
            page.Text.ShouldContain(">expenses (deleted)</option>");
            page.Text.ShouldContain(WebUtility.HtmlEncode(Export));
            (await reader.GetAsync(Export)).Text.ShouldMatch("(?s)Amount \\(EUR\\).*\"640\"");
        }

        using var eva = await site.JoinAsync("eva@example.com", ["approver"]);
        (await eva.GetAsync("/history")).Text.ShouldNotContain("expenses");
    }

    [MatrixTheory]
    [MemberData(nameof(Databases))]
    public async Task History_selects_only_the_rejections_that_request_changes(string provider)
    {
        await using var site = await StartAsync(provider);
        using var ann = await site.JoinAsync("ann@example.com", ["approver"]);
        using var bob = await site.JoinAsync("bob@example.com", ["requester", "auditor"]);
        var suggestion = new Dictionary<string, string>(StringComparer.Ordinal) { ["/note"] = "a\0b" };
        var changed = await RejectAsync(new { reason = "Too much", changesRequested = true, suggestion });
        var lookalike = await RejectAsync(new { reason = "\"changesRequested\":true", inputs = new { changesRequested = true } });

        (await ann.GetAsync("/history")).Text.ShouldContain("<option value=\"changes-requested\">Changes requested<");
        string[] paths =
            ["/history?status=changes-requested", "/history.csv?changesRequested=true", "/api/approvals/history?changesRequested=true"];
        foreach (var (reader, path) in paths.SelectMany(path => new[] { (ann, path), (bob, path) }))
        {
            var found = (await reader.GetAsync(path)).Text;
            found.ShouldContain(changed, Case.Sensitive, path);
            found.ShouldNotContain(lookalike, Case.Sensitive, path);
        }

        (await ann.GetAsync(paths[0])).Text.ShouldContain(paths[1]);

        async Task<string> RejectAsync(object vote)
        {
            var inputs = new[] { new { name = "changesRequested", type = "boolean" } };
            var request = new { title = "Train", approvers = new[] { "user:ann@example.com" }, context = new { note = "a" }, inputs };
            var id = (await bob.CallAsync(HttpMethod.Post, "/api/approvals", request)).Json.GetProperty("id").GetString()!;
            var rejected = await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/reject", vote);
            rejected.Status.ShouldBe(200, rejected.Text);
            return id;
        }
    }

    private static async Task<LocalSite> StartWithPolicyAsync(string provider)
    {
        var site = await StartAsync(provider);
        object[] form =
        [
            new { name = "amount", label = "Amount", type = "money", currency = "EUR" },
            new { name = "note", label = "Note", type = "string" },
        ];
        var policy = new { everyone = true, approvers = new[] { "user:ann@example.com" }, form };
        var saved = await site.CallAsync(Operator, HttpMethod.Put, "/api/policies/expenses", policy);
        saved.Status.ShouldBe(201, saved.Text);
        return site;
    }

    private static async Task<string> AskAsync(BrowserClient requester, string title, object context)
    {
        var created = await requester.CallAsync(HttpMethod.Post, "/api/approvals", new { title, policy = "expenses", context });
        created.Status.ShouldBe(201, created.Text);
        return created.Json.GetProperty("id").GetString()!;
    }

    private static async Task<string> DecideAsync(BrowserClient requester, string title, object context)
    {
        var id = await AskAsync(requester, title, context);
        (await requester.CallAsync(HttpMethod.Post, $"/api/approvals/{id}/cancel")).Status.ShouldBe(200);
        return id;
    }
}
