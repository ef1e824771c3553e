using System.Net;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Support.Browsers;

namespace Approvals.Host.Tests.Review;

/// <summary>What people see first of a request, and its details, wherever it is shown.</summary>
[Collection(WithBrowserTestHost.Name)]
public sealed partial class BriefTests(SharedBrowserTestHost shared)
{
    private readonly BrowserTestHost site = shared.Site;

    [Fact]
    public async Task Highlights_are_formatted_on_the_page_and_on_the_card()
    {
        using var ann = await site.SignedInAsync("ann-brief@company.com", "approver");
        var id = await AskAsync(new
        {
            context = new { amount = 2340, due = "2027-01-05", old = "30s", @new = "120s", run = "rm -rf '/srv/a b'", mail = new { to = "nora@example.com", body = "Dear <b>Nora</b>" }, site = "https://example.com/?a=1&b=2", evil = "javascript:alert(1)" },
            highlights = new object[]
            {
                new { path = "/amount", label = "Amount", kind = "money", currency = "EUR" }, new { path = "/due", kind = "date" }, new { before = "/old", after = "/new", label = "Limit", kind = "diff" },
                new { path = "/run", kind = "command" }, new { path = "/mail", kind = "message" }, new { path = "/site", kind = "link" }, new { path = "/evil", kind = "link" },
            },
        });
        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}" })
        {
            var page = (await ann.GetAsync(path)).Text;
            var brief = Brief().Match(page).Value;
            var text = PlainText(brief);
            foreach (var shown in new[] { "Amount2,340 EUR", "5 Jan 2027", "before: 30s → now: 120s", "rm -rf '/srv/a b'", "nora@example.com", "Dear <b>Nora</b>", "\"javascript:alert(1)\"" })
                text.ShouldContain(shown, customMessage: path);
            brief.ShouldContain("href=\"https://example.com/?a=1&amp;b=2\"");
            page.ShouldNotContain("href=\"javascript", customMessage: path);
        }
    }

    [Fact]
    public async Task Terraform_plan_is_read_before_its_JSON()
    {
        using var ann = await site.SignedInAsync("ann-brief@company.com", "approver");
        var id = await AskAsync(new
        {
            context = new
            {
                plan = new
                {
                    format_version = "1.2",
                    resource_changes = new[] { new { address = "aws_db_instance.orders", type = "aws_db_instance", change = new { actions = new[] { "delete" }, before = new { name = "\u202eorders" }, after = (object?)null } } },
                },
            },
        });
        var page = (await ann.GetAsync($"/approvals/{id}")).Text;
        PlainText(Folded().Replace(page, "")).ShouldContain("Destroys 1 resource: aws_db_instance.orders");
        PlainText(page).ShouldNotContain('\u202e');
    }

    [Fact]
    public async Task Details_lay_out_JSON_in_texts_and_stand_below_headings()
    {
        using var ann = await site.SignedInAsync("ann-brief@company.com", "approver");
        var id = await AskAsync(new { context = new { server = new { memory = 65536, settings = """{"mode":"fast","limits":[1,2]}""" } } });
        var details = WebUtility.HtmlDecode((await ann.GetAsync($"/approvals/{id}")).Text);
        details.ShouldMatch(@"<h3[^>]*>server(<wbr>|\s)*</h3>");
        details.ShouldContain("65,536");
        details.ShouldContain("{\n  \"mode\": \"fast\",");
        details.ShouldContain("JSON in a string");
    }

    [Fact]
    public async Task Request_is_compared_with_the_last_one_of_its_concurrency()
    {
        using var ann = await site.SignedInAsync("ann-brief@company.com", "approver");
        var workflow = Guid.NewGuid().ToString();
        foreach (var (customer, count) in new[] { ("a", 1), ("b", 7) })
            (await ann.CallAsync(HttpMethod.Post, $"/api/approvals/{await AskAsync(Refund(customer, count))}/approve")).Status.ShouldBe(200);
        var page = PlainText((await ann.GetAsync($"/approvals/{await AskAsync(Refund("a", 2))}")).Text);
        page.ShouldContain("before: 1");
        page.ShouldNotContain("before: 7");
        var first = PlainText((await ann.GetAsync($"/approvals/{await AskAsync(Refund("c", 2))}")).Text);
        first.ShouldNotContain("an earlier approval");

        object Refund(string customer, int count) => new { workflowId = workflow, concurrency = customer, context = new { count } };
    }

    [Fact]
    public async Task Highlights_and_link_are_answered_and_checked()
    {
        using var ci = await site.SignedInAsync("ci-brief@company.com", "requester");
        // Without approvers, the requests would be in the inbox of every other test on this server.
        string[] approvers = ["user:ann-pay@company.com"];
        var highlights = new[] { new { path = "/amount" } };
        var body = new { title = "Pay", approvers, context = new { amount = 5 }, highlights, link = "https://ci.example.com/1" };
        var asked = (await ci.CallAsync(HttpMethod.Post, "/api/approvals", body)).Json;
        asked.GetProperty("highlights").GetRawText().ShouldBe("""[{"path":"/amount","before":null,"after":null,"label":null,"kind":"text","currency":null}]""");
        asked.GetProperty("link").GetString().ShouldBe("https://ci.example.com/1");
        var plain = (await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Pay", approvers })).Json;
        (plain.GetProperty("highlights").GetArrayLength(), plain.GetProperty("link").ValueKind).ShouldBe((0, System.Text.Json.JsonValueKind.Null));
        var wrong = await ci.CallAsync(HttpMethod.Post, "/api/approvals", new { title = "Pay", highlights = new[] { new { path = "/amount" } }, link = "ftp://example.com" });
        wrong.Status.ShouldBe(400);
        wrong.Json.GetProperty("errors").EnumerateObject().Select(error => error.Name).Order().ShouldBe(["highlights[0].path", "link"]);
    }

    private async Task<string> AskAsync(object body)
    {
        using var ci = await site.SignedInAsync("ci-brief@company.com", "requester");
        var whole = System.Text.Json.JsonSerializer.SerializeToNode(body)!.AsObject();
        whole["title"] = "Change";
        whole["approvers"] = new System.Text.Json.Nodes.JsonArray("user:ann-brief@company.com");
        var asked = await ci.CallAsync(HttpMethod.Post, "/api/approvals", whole);
        asked.Status.ShouldBe(201, asked.Text);
        return asked.Json.GetProperty("id").GetString()!;
    }

    private static string PlainText(string html) => Blanks().Replace(WebUtility.HtmlDecode(Tags().Replace(html, "")), " ");

    [GeneratedRegex("""<section class="brief".*?</section>""", RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Brief();

    [GeneratedRegex("<details.*?</details>", RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Folded();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tags();

    [GeneratedRegex(@"[\s\u00a0]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Blanks();
}
