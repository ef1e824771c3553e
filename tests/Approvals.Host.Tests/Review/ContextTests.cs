using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using Approvals.Testing;

namespace Approvals.Host.Tests.Review;

/// <summary>
/// How the page, the panel and the embedded card show the context of an approval, and its changes since the last approved request of the same workflow and job.
/// </summary>
[Collection(WithContextSite.Name)]
[Trait("Tier", "CI")]
public sealed partial class ContextTests(ContextSite service)
{
    private static readonly string Ci = Tokens.Create("ci@company.com", ["requester"], []);
    private static readonly string Ann = Tokens.Create("ann@company.com", ["approver"], []);
    private static readonly string Bob = Tokens.Create("bob@company.com", ["approver"], []);
    private static readonly string Olga = Tokens.Create("olga@company.com", ["operator"], []);

    public static TheoryData<int> Pairs => [.. Enumerable.Range(0, ContextPairs.All.Count)];

    [MatrixTheory(3, CiCases = 9)]
    [MemberData(nameof(Pairs))]
    public async Task Page_fragment_and_embedded_card_show_what_changed_or_say_that_nothing_did(int number)
    {
        var pair = ContextPairs.All[number];
        var id = await AskTwiceAsync(pair);
        foreach (var (path, headers) in new (string, (string, string)[])[] { ($"/approvals/{id}", []), ($"/approvals/{id}", [("X-Fragment", "1")]), ($"/embed/cards/{id}", []) })
        {
            var page = await service.GetAsync(Ann, path, headers);
            page.Text.Contains("Nothing changed since", StringComparison.Ordinal).ShouldBe(pair.Changed.Count == 0);
            var rows = RowsOf(page.Text);
            rows.TakeWhile(row => row.IsChanged).Select(row => row.Pointer).Order(StringComparer.Ordinal).ShouldBe(pair.Changed.Order(StringComparer.Ordinal));
            rows.Skip(pair.Changed.Count).ShouldAllBe(row => !row.IsChanged);
            ShouldShow(rows, pair);
            RowsOf(WithoutDetails(page.Text)).Where(row => row.IsChanged).Select(row => row.Name).ShouldBe(rows.Where(row => row.IsChanged).Select(row => row.Name), "none of them is folded");
        }
    }

    [Fact]
    public async Task Context_with_more_values_than_the_page_shows_has_its_own_pages_with_a_search()
    {
        var id = await AskTwiceAsync(new ContextPair(ContextPairs.Keys(8_000), ContextPairs.Keys(8_000, [.. Enumerable.Range(0, 100).Select(key => (key * 80, "\"EVIL\""))]), [], []));
        var page = await service.GetAsync(Ann, $"/approvals/{id}");
        RowsOf(page.Text).Count(row => row.IsChanged).ShouldBe(40);
        PlainText(page.Text).ShouldContain("100 values changed since an earlier approval (");
        PlainText(page.Text).ShouldContain("and 7,960 more, 60 of them changed. View and search all 8,000");
        page.Text.Length.ShouldBeLessThan(150_000);

        var first = await service.GetAsync(Ann, $"/approvals/{id}/context");
        RowsOf(first.Text).ShouldAllBe(row => row.IsChanged);
        PlainText(first.Text).ShouldContain("1 to 100 of 8,000, changed values first.");
        var last = await service.GetAsync(Ann, $"/approvals/{id}/context?page=80");
        RowsOf(last.Text).Count.ShouldBe(100);
        RowsOf(last.Text)[^1].Name.ShouldBe("k7999");
        var found = await service.GetAsync(Ann, $"/approvals/{id}/context?q=evil&page=1");
        RowsOf(found.Text).Count.ShouldBe(100);
        var none = await service.GetAsync(Ann, $"/approvals/{id}/context?q=nowhere");
        PlainText(none.Text).ShouldContain("No names or values match “nowhere”.");
        (await service.GetAsync(Ann, $"/approvals/{id}/context.json")).Json.EnumerateObject().Count().ShouldBe(8_000);
    }

    [Fact]
    public async Task Context_with_a_long_value_shows_the_changed_place_and_links_to_the_whole_value()
    {
        var pair = ContextPairs.All.Single(pair => pair.After.Length > ContextPairs.Long && pair.Changed.Count > 0);
        var id = await AskTwiceAsync(pair);
        var page = await service.GetAsync(Ann, $"/approvals/{id}");
        var outside = PlainText(WithoutDetails(page.Text));
        outside.ShouldContain("First change at character 100,001, line 5,001");
        outside.ShouldContain("now: …");
        page.Text.ShouldContain("<mark>X</mark>");
        page.Text.ShouldContain("<del>0</del>");
        page.Text.Length.ShouldBeLessThan(400_000);
        page.Text.ShouldContain("<summary>Full new value: 200,000 characters</summary>");
        page.Text.ShouldContain($"/approvals/{id}/context?at=%2Flog");

        var whole = await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Flog");
        PlainText(whole.Text).ShouldContain("200,000 characters");
        var found = await service.GetAsync(Ann, $"/approvals/{id}/context?q=05001+of+a");
        RowsOf(found.Text).Single().Value.ShouldContain("05001 of a long log");
        (await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Fnowhere")).Status.ShouldBe(404);
        (await service.GetAsync(Bob, $"/approvals/{id}/context?at=%2Flog")).Status.ShouldBe(404, "who may not see the approval sees nothing of it");
        (await service.GetAsync(Bob, $"/approvals/{id}/context.json")).Status.ShouldBe(404);
        (await service.GetAsync(Bob, $"/approvals/{id}/timeline")).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Context_is_not_compared_with_an_approval_that_the_reader_may_not_see()
    {
        var workflow = Guid.NewGuid().ToString();
        await ApproveAsync(Bob, await AskAsync(workflow, """{"secret":1}""", "user:bob@company.com"));
        var id = await AskAsync(workflow, """{"secret":2}""", "user:ann@company.com");
        var page = await service.GetAsync(Ann, $"/approvals/{id}");
        page.Text.ShouldNotContain("since");
        RowsOf(page.Text).ShouldAllBe(row => !row.IsChanged);
        (await service.GetAsync(Ann, $"/embed/cards/{id}")).Text.ShouldNotContain("since");
        PlainText((await service.GetAsync(Olga, $"/approvals/{id}")).Text).ShouldContain("1 value changed since the last approval (");
    }

    [MatrixTheory(2)]
    [InlineData("pending")]
    [InlineData("rejected")]
    [InlineData("cancelled")]
    [InlineData("erased")]
    [InlineData("of another job")]
    [InlineData("of no job")]
    public async Task Context_is_compared_with_the_last_approved_request_of_its_job_and_not_with_a_newer_one_that_is(string other)
    {
        var workflow = Guid.NewGuid().ToString();
        await ApproveAsync(Ann, await AskAsync(workflow, """{"target":"the approved one"}""", "user:ann@company.com", job: "production"));
        var job = other switch { "of another job" => "staging", "of no job" => null, _ => "production" };
        var newer = await AskAsync(workflow, """{"target":"the newer one"}""", "user:ann@company.com", job: job);
        if (other == "rejected")
            await service.PostAsync(Ann, $"/api/approvals/{newer}/reject", """{"reason":"Not today."}""");
        else if (other == "cancelled")
            await service.PostAsync(Ci, $"/api/approvals/{newer}/cancel", "{}");
        else if (other != "pending")
            await ApproveAsync(Ann, newer);
        if (other == "erased")
            await EraseAsync(newer);

        var id = await AskAsync(workflow, """{"target":"the newer one"}""", "user:ann@company.com", job: "production");
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/context", $"/embed/cards/{id}" })
        {
            var page = PlainText((await service.GetAsync(Ann, path)).Text);
            page.ShouldContain("1 value changed since an earlier approval (");
            page.ShouldContain("before: the approved one");
        }
    }

    [Fact]
    public async Task Context_that_did_not_change_does_not_hide_that_title_and_description_did()
    {
        var workflow = Guid.NewGuid().ToString();
        await ApproveAsync(Ann, await AskAsync(workflow, "{}", "user:ann@company.com", "To staging.", "Deploy to staging"));
        var id = await AskAsync(workflow, "{}", "user:ann@company.com", "To production.", "Deploy to production");
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/context", $"/embed/cards/{id}" })
        {
            var page = PlainText((await service.GetAsync(Ann, path)).Text);
            page.ShouldNotContain("Nothing changed");
            page.ShouldContain("The previous title was “Deploy to staging”. The description has changed.");
        }
    }

    [Fact]
    public async Task Context_values_that_look_alike_are_told_apart_by_code_points()
    {
        var id = await AskTwiceAsync(new ContextPair("""{"v":"Production database"}""", "{\"v\":\"Pr\u043eduction d\u0430tabase\"}", [], []));
        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}" })
            PlainText((await service.GetAsync(Ann, path)).Text).ShouldContain("first U+043E instead of U+006F");
    }

    [Fact]
    public async Task Context_page_of_a_number_in_another_spelling_shows_no_difference()
    {
        var id = await AskTwiceAsync(new ContextPair("""{"n":1,"t":"{1}"}""", """{"n":1.0,"t":"{2}"}""", [], []));
        (await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Fn")).Text.ShouldNotContain("First change at");
        PlainText((await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Ft")).Text).ShouldContain("First change at character 2");
    }

    [Fact]
    public async Task Context_page_of_an_erased_approval_does_not_say_that_there_was_none()
    {
        var id = await AskAsync(Guid.NewGuid().ToString(), """{"secret":1}""", "user:ann@company.com");
        await ApproveAsync(Ann, id);
        await EraseAsync(id);
        var page = PlainText((await service.GetAsync(Olga, $"/approvals/{id}/context")).Text);
        page.ShouldContain("The context was erased.");
        page.ShouldNotContain("None provided");
    }

    [Fact]
    public async Task Context_is_not_compared_for_an_embed_token_that_allows_one_approval()
    {
        var id = await AskTwiceAsync(new ContextPair("""{"secret":1}""", """{"secret":2}""", [], []));
        PlainText((await service.GetAsync(Ann, $"/embed/cards/{id}")).Text).ShouldContain("before: 1");
        var token = (await service.PostAsync(Ann, "/api/embed-tokens", $$"""{"approvalId":"{{id}}"}""")).Json.GetProperty("token").GetString()!;
        var card = PlainText((await service.GetAsync(token, $"/embed/cards/{id}")).Text);
        card.ShouldContain("secret");
        card.ShouldNotContain("since");
        card.ShouldNotContain("before:");
    }

    [Theory]
    [InlineData("{\"v\":\"\u202egpj.exe\"}", "U+202E")]
    [InlineData("{\"env\u2066ironment\":\"x\"}", "U+2066")]
    [InlineData("{\"v\":[\"a\u200b\"]}", "U+200B")]
    public async Task Context_marks_hidden_characters_and_escapes_them_in_the_raw_text(string context, string mark)
    {
        var id = await AskAsync(Guid.NewGuid().ToString(), context, "user:ann@company.com");
        foreach (var path in new[] { $"/approvals/{id}", $"/embed/cards/{id}", $"/approvals/{id}/context" })
        {
            var page = await service.GetAsync(Ann, path);
            PlainText(page.Text).ShouldContain(mark);
            PlainText(page.Text).ShouldNotContain(char.ConvertFromUtf32(Convert.ToInt32(mark[2..], 16)));
        }

        (await service.GetAsync(Ann, $"/approvals/{id}")).Text.ShouldContain($"\\u{mark[2..].ToLowerInvariant()}");
    }

    [Theory]
    [InlineData(40)]
    [InlineData(7)]
    public async Task Context_full_of_hidden_characters_keeps_the_page_small(int keys)
    {
        // Each of these characters gets its own mark, which makes the page as long as possible.
        var hostile = string.Concat(Enumerable.Repeat("\u202e\u202d", 30_000 / keys));
        var context = JsonSerializer.Serialize(Enumerable.Range(0, keys).ToDictionary(key => $"k{key}", _ => hostile), Relaxed);
        var other = JsonSerializer.Serialize(Enumerable.Range(0, keys).ToDictionary(key => $"k{key}", _ => hostile + "x"), Relaxed);
        var id = await AskTwiceAsync(new ContextPair(context, other, [], []));
        (await service.GetAsync(Ann, $"/approvals/{id}")).Text.Length.ShouldBeLessThan(1_500_000);
        (await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Fk0")).Text.Length.ShouldBeLessThan(1_500_000);
        (await service.GetAsync(Ann, $"/embed/cards/{id}")).Text.Length.ShouldBeLessThan(400_000);
    }

    [Fact]
    public async Task Letter_with_thousands_of_accents_can_be_read_part_by_part()
    {
        var id = await AskAsync(Guid.NewGuid().ToString(), JsonSerializer.Serialize(new { v = "a" + new string('\u0301', 10_000) }), "user:ann@company.com");
        var first = await service.GetAsync(Ann, $"/approvals/{id}/context?at=%2Fv");
        PlainText(first.Text).ShouldContain("U+0301 \u00d7");
        first.Text.ShouldMatch("from=[1-9]");
    }

    [Theory]
    [InlineData("```\\n", "step", "\\n", 40)]
    [InlineData("", "- step", "\\n", 30)]
    [InlineData("", "step", " ", 400)]
    public async Task Description_of_one_long_block_is_folded_on_the_page_and_whole_in_the_card(string before, string part, string end, int count)
    {
        var description = JsonElement.Parse($"\"{before}{string.Concat(Enumerable.Range(1, count).Select(number => $"{part} {number}{end}"))}\"").GetString();
        var id = await AskAsync(Guid.NewGuid().ToString(), "{}", "user:ann@company.com", description);
        PlainText(WithoutDetails((await service.GetAsync(Ann, $"/embed/cards/{id}")).Text)).ShouldContain($"step {count}");
        foreach (var path in new[] { $"/approvals/{id}", $"/approvals/{id}/approve" })
        {
            var page = (await service.GetAsync(Ann, path)).Text;
            var shown = PlainText(WithoutDetails(page));
            shown.ShouldContain("step 1", customMessage: path);
            shown.ShouldNotContain($"step {count}", customMessage: path);
            PlainText(page).ShouldContain($"step {count}", customMessage: path);
            page.ShouldContain(string.Create(System.Globalization.CultureInfo.InvariantCulture, $"Show full description ({description!.Length:N0} characters"));
        }
    }

    [Fact]
    public async Task Description_with_a_very_large_table_keeps_the_page_small()
    {
        var description = string.Concat(Enumerable.Repeat("|a", 10_000)) + "\n" + string.Concat(Enumerable.Repeat("|-", 10_000)) + "\n" + string.Concat(Enumerable.Repeat("|\n", 10_000));
        var id = await AskAsync(Guid.NewGuid().ToString(), "{}", "user:ann@company.com", description);
        (await service.GetAsync(Ann, $"/approvals/{id}")).Text.Length.ShouldBeLessThan(500_000);
    }

    [Fact]
    public async Task Description_that_fills_the_body_is_accepted_and_shown()
    {
        var description = new string('x', 250_000);
        var id = await AskAsync(Guid.NewGuid().ToString(), "{}", "user:ann@company.com", description);
        (await service.GetAsync(Ann, $"/approvals/{id}")).Text.Contains(description, StringComparison.Ordinal).ShouldBeTrue();
    }

    private static JsonSerializerOptions Relaxed { get; } = new() { Encoder = System.Text.Encodings.Web.JavaScriptEncoder.UnsafeRelaxedJsonEscaping };

    private async Task<string> AskTwiceAsync(ContextPair pair)
    {
        var workflow = Guid.NewGuid().ToString();
        await ApproveAsync(Ann, await AskAsync(workflow, pair.Before, "user:ann@company.com"));
        return await AskAsync(workflow, pair.After, "user:ann@company.com");
    }

    private async Task ApproveAsync(string approver, string id) => await service.PostAsync(approver, $"/api/approvals/{id}/approve", "{}");

    private async Task EraseAsync(string id) => await service.PostAsync(Olga, $"/api/approvals/{id}/erase", """{"reason":"Asked to."}""");

    private async Task<string> AskAsync(string workflow, string context, string approver, string? description = null, string title = "Deploy", string? job = null) => (await service.PostAsync(
        Ci, "/api/approvals", $$"""{"title":{{JsonSerializer.Serialize(title)}},"description":{{JsonSerializer.Serialize(description)}},"workflowId":"{{workflow}}","jobId":{{JsonSerializer.Serialize(job)}},"approvers":["{{approver}}"],"context":{{context}}}""")).Json.GetProperty("id").GetString()!;

    private static void ShouldShow(IReadOnlyList<Row> rows, ContextPair pair)
    {
        foreach (var (row, expected) in rows.Zip(pair.Rows))
        {
            row.Name.ShouldBe(expected.Name);
            if (expected.Now is { } now)
                row.Value.ShouldStartWith(Flat(now));
            else
                row.Value.ShouldStartWith("removed");
            if (expected.Before is { } before)
                row.Value.ShouldContain("before: " + Flat(before));
            else
                row.Value.ShouldNotContain("before: ");
        }
    }

    /// <summary>The text as a screen reader reads it: the label without its brackets.</summary>
    private static string Flat(string text) => PlainText(WebUtility.HtmlEncode(LabelOf().Replace(text, " ${label}")));

    private static List<Row> RowsOf(string html) => [.. Rows().Matches(html).Select(match => new Row(
        WebUtility.HtmlDecode(match.Groups["pointer"].Value), match.Groups["class"].Success, PlainText(match.Groups["name"].Value), PlainText(match.Groups["value"].Value)))];

    private static string WithoutDetails(string html) => Details().Replace(html, "");

    private static string PlainText(string html) => Blanks().Replace(WebUtility.HtmlDecode(Tags().Replace(html, "")), " ").Trim();

    private sealed record Row(string? Pointer, bool IsChanged, string Name, string Value);

    [GeneratedRegex("""<tr (?<class>class="changed" )?data-pointer="(?<pointer>[^"]*)">\s*<th[^>]*>(?<name>.*?)</th>\s*<td[^>]*>(?<value>.*?)</td>""", RegexOptions.Singleline | RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Rows();

    [GeneratedRegex("<details.*?</details>", RegexOptions.Singleline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Details();

    [GeneratedRegex("<[^>]*>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tags();

    [GeneratedRegex(@"[\s\u00a0]+", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Blanks();

    [GeneratedRegex(@" \((?<label>[a-z ]+)\)$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex LabelOf();
}
