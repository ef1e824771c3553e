using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Review;
using Approvals.Testing;

namespace Approvals.Host.Tests.ArtifactReview;

/// <summary>The request page and the embedded card show every artifact without expanding anything, and no page shows a secret.</summary>
[Collection(WithContextSite.Name)]
[Trait("Tier", "CI")]
public sealed class ArtifactPageTests(ContextSite service)
{
    private static readonly string Ci = Tokens.Create("artifact-ci@company.com", ["requester"], []);
    private static readonly string Ada = Tokens.Create("ada@company.com", ["approver", "auditor"], []);

    public static TheoryData<string> Cases => [.. DisplayCase.All.Select(item => item.Name)];

    [MatrixTheory(5)]
    [MemberData(nameof(Cases))]
    public async Task The_page_and_the_card_show_what_will_run(string name)
    {
        var item = DisplayCase.Named(name);
        var id = await AskAsync(item.Context, item.Highlights);
        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}" })
        {
            var html = (await service.GetAsync(Ada, path)).Text;
            var (visible, all) = (TextOf(BriefOf(html)), TextOf(html));
            item.Shows.ShouldAllBe(shown => visible.Contains(shown, StringComparison.Ordinal), visible);
            item.Never.ShouldAllBe(hidden => !all.Contains(hidden, StringComparison.Ordinal), path);
        }
    }

    [Fact]
    public async Task The_largest_migration_is_on_the_page_in_full_after_the_highlights()
    {
        var sql = string.Concat(Enumerable.Range(0, 4_000).Select(number => $"ALTER TABLE orders ADD COLUMN note_{number:0000} text NOT NULL;\n")) + "DROP TABLE customers;";
        var id = await AskAsync(new { sql, database = "production" }, new[] { new { path = "/database" } });
        var text = TextOf(BriefOf((await service.GetAsync(Ada, $"/approvals/{id}")).Text));
        text.Contains(sql, StringComparison.Ordinal).ShouldBeTrue();
        text[..text.IndexOf("ALTER TABLE", StringComparison.Ordinal)].ShouldSatisfyAllConditions(
            head => head.ShouldContain("production"), head => head.ShouldContain("4,001 lines, 220,021 characters"));

        var card = (await service.GetAsync(Ada, $"/embed/cards/{id}")).Text;
        TextOf(card).ShouldMatch("[0-9,]+ more characters not shown");
        card.ShouldMatch($"href=\"http[^\"]*/approvals/{id}/context\\?at=%2Fsql\"");
    }

    [Fact]
    public async Task Values_that_are_left_out_are_counted_with_a_link()
    {
        var id = await AskAsync(Enumerable.Range(0, 330).ToDictionary(key => $"k{key}", key => key));
        var many = await AskAsync(Enumerable.Range(0, 506).ToDictionary(key => $"k{key}", key => key));
        BriefOf((await service.GetAsync(Ada, $"/approvals/{id}")).Text)
            .ShouldMatch($"300 more values not shown here\\.\\s*<a href=\"[^\"]*/approvals/{id}/context\"");
        BriefOf((await service.GetAsync(Ada, $"/embed/cards/{many}")).Text)
            .ShouldMatch($"500 more values not shown here\\.\\s*<a href=\"[^\"]*/approvals/{many}/context\"");
    }

    [Fact]
    public async Task No_page_shows_a_secret_and_the_stored_request_is_unchanged()
    {
        var workflow = Guid.NewGuid().ToString();
        async Task<string> AskWithAsync(string password) => await AskAsync(
            new { url = $"postgres://app:{password}@db", secret = new { apiVersion = "v1", kind = "Secret", metadata = new { name = "db" }, stringData = new { key = password + "!" } } },
            text: $"Connect to postgres://app:{password}@db", workflow: workflow);
        var earlier = await AskWithAsync("Tr0ub4dor-old");
        await service.PostAsync(Ada, $"/api/approvals/{earlier}/approve", "{}");
        var id = await AskWithAsync("Tr0ub4dor-new");
        await service.PostAsync(Ada, $"/api/approvals/{id}/comments", """{"text":"postgres://app:Tr0ub4dor-new@db works"}""");

        string[] parts = ["", "/approve", "/context", "/context?at=%2Fsecret", "/context?q=Tr0ub", "/timeline", "/review"];
        foreach (var path in parts.Select(part => $"/approvals/{id}{part}").Concat(["/", "/history", "/notifications", "/statistics", "/embed/inbox", $"/embed/cards/{id}", $"/approvals/{earlier}"]))
        {
            var page = await service.GetAsync(Ada, path);
            page.Status.ShouldBe(200, path);
            page.Text.ShouldNotContain("Tr0ub4dor", customMessage: path);
        }

        var text = TextOf((await service.GetAsync(Ada, $"/approvals/{id}")).Text);
        text.ShouldContain("2 values changed since");
        text.ShouldContain("Connect to postgres://app:[masked secret]@db");
        (await service.GetAsync(Ada, $"/approvals/{id}/context.json")).Text.ShouldContain("Tr0ub4dor-new!");
    }

    private async Task<string> AskAsync(object context, object? highlights = null, string text = "Change", string? workflow = null) => (await service.PostAsync(
        Ci, "/api/approvals", JsonSerializer.Serialize(new { title = text, description = text, workflowId = workflow, approvers = new[] { "user:ada@company.com" }, context, highlights })))
        .Json.GetProperty("id").GetString()!;

    private static string BriefOf(string html) => Replace(Regex.Match(html, "<section class=\"brief\".*?</section>", RegexOptions.Singleline, Timeout.InfiniteTimeSpan).Value, "<details.*?</details>");

    private static string TextOf(string html) => WebUtility.HtmlDecode(Replace(html, "<[^>]*>"));

    private static string Replace(string html, string pattern) => Regex.Replace(html, pattern, "", RegexOptions.Singleline, Timeout.InfiniteTimeSpan);
}
