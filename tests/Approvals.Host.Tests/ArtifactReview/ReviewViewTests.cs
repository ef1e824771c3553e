using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Review;
using Approvals.Testing;

namespace Approvals.Host.Tests.ArtifactReview;

/// <summary>The review view shows every artifact as numbered lines, with an index, on pages of a bounded size.</summary>
[Collection(WithContextSite.Name)]
[Trait("Tier", "CI")]
public sealed class ReviewViewTests(ContextSite service)
{
    private const string Patch = """
        diff --git a/src/app.py b/src/app.py
        index 1111111..2222222 100644
        --- a/src/app.py
        +++ b/src/app.py
        @@ -10,2 +20,2 @@
         import os
        -timeout = seconds(30)
        +timeout = seconds(300)
        diff --git a/old.sh b/run.sh
        old mode 100644
        new mode 100755
        similarity index 100%
        rename from old.sh
        rename to run.sh
        diff --git a/logo.png b/logo.png
        index 3333333..4444444 100644
        Binary files a/logo.png and b/logo.png differ
        diff --git a/audit.py b/audit.py
        deleted file mode 100644
        index 5555555..0000000
        --- a/audit.py
        +++ /dev/null
        @@ -1 +0,0 @@
        -log(<event>)

        """;

    private static readonly string Ci = Tokens.Create("view-ci@company.com", ["requester"], []);
    private static readonly string Amy = Tokens.Create("amy@company.com", ["approver"], []);

    public static TheoryData<string> Cases => [.. DisplayCase.All.Select(item => item.Name)];

    [MatrixTheory(9)]
    [MemberData(nameof(Cases))]
    public async Task The_view_shows_what_will_run_and_no_secret(string name)
    {
        var item = DisplayCase.Named(name);
        var html = await ReadAsync(await AskAsync(item.Context, item.Highlights) + "/review");
        var unfolded = Replace(html, "<details class=\"details\".*?(?=<div id=\"review-view\")", "");
        unfolded = Replace(unfolded, "<pre id=\"context-raw\".*?</pre>", "");
        var text = TextOf(Replace(Replace(unfolded, "<a href=\"#L[0-9-]+\" tabindex.*?</a>", ""), "</code>", "\n"));
        item.Shows.ShouldAllBe(shown => text.Contains(shown, StringComparison.Ordinal), text);
        item.Never.ShouldAllBe(hidden => !TextOf(html).Contains(hidden, StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_diff_has_both_line_numbers_and_changed_words_but_no_repeated_headers()
    {
        var html = await ReadAsync(await AskAsync(new { diff = Patch, ticket = "OPS-7" }) + "/review");
        html.ShouldContain("<i>10</i><i>20</i></a><code> import os</code>");
        html.ShouldContain("<i>11</i><i></i></a><code>-timeout = seconds(<em>30</em>)</code>");
        html.ShouldContain("<i></i><i>21</i></a><code>&#x2B;timeout = seconds(<em>300</em>)</code>");
        html.ShouldContain("log(&lt;event&gt;)");

        var text = TextOf(Replace(html, "<pre id=\"context-raw\".*?</pre>", ""));
        string[] repeated = ["diff --git", "index 1111111", "--- a/", "+++ "];
        repeated.ShouldAllBe(header => !text.Contains(header, StringComparison.Ordinal));
        string[] kept =
            ["new mode 100755", "rename from old.sh", "Binary files", "deleted file mode", "OPS-7", "Read this first", "Approve"];
        kept.ShouldAllBe(part => text.Contains(part, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("index 1111111..2222222 120000\n--- a/x\n+++ b/x", "index 1111111..2222222 120000")]
    [InlineData("--- a/other\n+++ b/other", "diff --git a/x b/x")]
    public async Task A_header_that_says_more_than_the_heading_stays(string headers, string kept)
    {
        var page = await AskAsync(new { diff = $"diff --git a/x b/x\n{headers}\n@@ -1 +1 @@\n-a\n+b\n" });
        (await ReadAsync(page + "/review")).ShouldContain($"<code>{kept}</code>");
    }

    [Fact]
    public async Task The_index_starts_with_warnings_and_its_filter_hides_no_content()
    {
        var page = await AskAsync(new { diff = Patch });
        TextOf(IndexOf(await ReadAsync(page + "/review"))).ShouldMatch(@"(?s)Warnings.*audit\.py.*Files.*app\.py");

        var filtered = await ReadAsync(page + "/review?q=SRC%2Fapp");
        Matches(IndexOf(filtered), "href=\"#(?<value>[^\"]+)").ShouldBe(["L1-1"]);
        TextOf(IndexOf(filtered)).ShouldMatch("1 of [0-9]+ entries match");
        filtered.ShouldContain("log(&lt;event&gt;)");
    }

    [Fact]
    public async Task Every_link_from_the_request_page_has_a_target_in_the_view()
    {
        var sql = string.Concat(Enumerable.Repeat("SELECT 1;\n", 30)) + "DROP TABLE customers;";
        var page = await AskAsync(new { diff = Patch, sql }, new[] { new { path = "/sql" } });
        var targets = Matches(await ReadAsync(page), $"href=\"{page}/review[^#\"]*#(?<value>[^\"]+)");
        targets.ShouldContain("review-view");
        targets.ShouldContain("L2-4");
        targets.ShouldBeSubsetOf(Matches(await ReadAsync(page + "/review"), " id=\"(?<value>[^\"]+)"));
    }

    [Fact]
    public async Task A_destructive_statement_is_one_click_from_the_request_page()
    {
        var page = await AskAsync(new { sql = "SELECT 1;\nALTER TABLE a ADD b int;\nDROP TABLE customers;" });
        var request = await ReadAsync(page);
        request.ShouldContain($"href=\"{page}/review?at=L1-1-3#L1-1-3\">DROP TABLE customers</a>");
        request.ShouldContain("<p class=\"artifact-note\">Contains 1 ALTER statement</p>");
        var view = await ReadAsync(page + "/review");
        view.ShouldContain("<p id=\"L1-1-3\" class=\"dangerous\">");
        IndexOf(view).ShouldContain("<a href=\"#L1-1-3\"><small>line 3</small>DROP TABLE customers</a>");
    }

    [Fact]
    public async Task A_flat_list_is_a_table_on_both_pages()
    {
        var changes = new[] { new { action = "Add", id = "Queue" }, new { action = "Remove", id = "<Database>" } };
        var page = await AskAsync(new { changes });
        foreach (var html in new[] { await ReadAsync(page), await ReadAsync(page + "/review") })
        {
            html.ShouldContain("<th scope=\"col\">action</th><th scope=\"col\">id</th>");
            html.ShouldContain("<td>Remove</td><td>&lt;Database&gt;</td></tr>");
        }
    }

    [Fact]
    public async Task Many_lines_are_divided_into_pages_and_a_link_finds_its_page()
    {
        var page = await AskAsync(new { log = string.Concat(Enumerable.Repeat("x\n", 25_000)) });
        var lines = new List<string>();
        foreach (var number in new[] { 1, 2, 3 })
        {
            var html = await ReadAsync($"{page}/review?page={number}");
            html.ShouldContain($"This is page {number} of 3.");
            lines.AddRange(Matches(html, " id=\"L1-1-(?<value>[0-9]+)"));
        }

        lines.ShouldBe(Enumerable.Range(1, 25_000).Select(number => $"{number}"));
        (await ReadAsync(page + "/review?at=L1-1-24000")).ShouldContain("id=\"L1-1-24000\"");
    }

    [Theory]
    [InlineData("\n", 125_000)]
    [InlineData("\u007f\u0080", 20_000)]
    public async Task The_worst_context_makes_a_page_of_a_bounded_size(string part, int count)
    {
        var page = await AskAsync(new { text = string.Concat(Enumerable.Repeat(part, count)) });
        var html = await ReadAsync(page + "/review?page=-1&at=L0-x");
        html.ShouldContain("This is page 1 of");
        html.Length.ShouldBeLessThan(2_000_000);
    }

    [Fact]
    public async Task A_link_to_a_line_in_a_comment_is_clickable()
    {
        var page = await AskAsync(new { diff = Patch });
        var url = $"http://approvals:8080{page}/review#L1-1-8";
        await service.PostAsync(Amy, $"/api{page}/comments", JsonSerializer.Serialize(new { text = $"Why {url}" }));
        (await ReadAsync(page + "/review")).ShouldContain($"<a href=\"{url}\"");
    }

    private async Task<string> AskAsync(object context, object? highlights = null)
    {
        string[] approvers = ["user:amy@company.com"];
        var body = new { title = "Change", description = "Read this first", approvers, context, highlights };
        var created = await service.PostAsync(Ci, "/api/approvals", JsonSerializer.Serialize(body));
        created.Status.ShouldBe(201, created.Text);
        return "/approvals/" + created.Json.GetProperty("id").GetString();
    }

    private async Task<string> ReadAsync(string path)
    {
        var answer = await service.GetAsync(Amy, path);
        answer.Status.ShouldBe(200, path);
        return answer.Text;
    }

    private static string IndexOf(string html) => Matches(html, "(?<value><nav id=\"review-index\".*?</nav>)").ShouldHaveSingleItem();

    private static List<string> Matches(string html, string pattern) =>
        [.. Regex.Matches(html, pattern, RegexOptions.Singleline, Timeout.InfiniteTimeSpan).Select(match => match.Groups["value"].Value)];

    private static string TextOf(string html) => WebUtility.HtmlDecode(Replace(html, "<[^>]*>", ""));

    private static string Replace(string html, string pattern, string replacement) =>
        Regex.Replace(html, pattern, replacement, RegexOptions.Singleline, Timeout.InfiniteTimeSpan);
}
