using Approvals.Host.Tests.Accounts;
using Approvals.Host.Tests.Browser.Support;
using Approvals.Testing;
using static Approvals.Host.Tests.Accounts.LocalSite;

namespace Approvals.Host.Tests.Pages;

/// <summary>History and Statistics for a team that has an expense form and no workflows.</summary>
[Trait("Tier", "Exhaustive")]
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
