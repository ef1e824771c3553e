using Approvals.Web.Guide;

namespace Approvals.Host.Tests.Guide;

/// <summary>Tests the search rules on small pages, independently of the manual's wording.</summary>
public sealed class GuideSearchTests
{
    [Theory]
    [InlineData("rotate")]
    [InlineData("ROTATION")]
    [InlineData("key")]
    [InlineData("rota")]
    [InlineData("timeout")]
    [InlineData("DefaultTimeout")]
    [InlineData("How do I rotate my unfindable key?")]
    public void Search_matches_word_forms_prefixes_and_parts_of_names(string query) =>
        Find(query, Page("other", "How do I do it? This is my way."), Page("wanted", "Rotating keys resets DefaultTimeout.")).ShouldBe(["wanted"]);

    [Theory]
    [InlineData("esclation")]
    [InlineData("Escalatoin?")]
    [InlineData("escalaation")]
    [InlineData("wscalation")]
    public void Typing_error_is_corrected_and_the_result_says_so(string query)
    {
        using var search = new GuideSearch([Page("other", "An installation."), Page("wanted", "An escalation.")]);
        var results = search.Find(query);
        results.Query.ShouldBe("escalation");
        results.Hits.ShouldHaveSingleItem().Page.Name.ShouldBe("wanted");
    }

    [Fact]
    public void Word_as_it_is_written_ranks_above_another_with_its_stem() =>
        Find("allowance", Page("stem", "They allow it."), Page("written", "It has allowances.")).ShouldBe(["written", "stem"]);

    [Fact]
    public void Question_for_a_period_finds_a_period() =>
        Find("how long does a key last", Page("words", "The last key is long."), Page("period", "A key has 90 days."))[0]
            .ShouldBe("period");

    [Fact]
    public void Title_and_heading_rank_above_the_text() =>
        Find("backup", Page("text", "Take a backup."), Page("title", "Take a copy.", title: "Backups"), Page("heading", "Take a copy.", heading: "Backups"))
            .ShouldBe(["heading", "title", "text"]);

    [Fact]
    public void Rare_word_ranks_above_a_common_word() =>
        Find("server okta", Page("a", "The server."), Page("b", "The server."), Page("c", "The server."), Page("rare", "Use Okta."))[0].ShouldBe("rare");

    [Fact]
    public void Section_with_all_words_ranks_above_one_that_repeats_a_word() =>
        Find("retry webhook", Page("one", "Retry, retry and retry."), Page("all", "Retry the webhook."), Page("other", "A webhook."))[0].ShouldBe("all");

    [Fact]
    public void Page_with_several_matching_sections_ranks_above_a_page_with_one()
    {
        var page = Page("several", "Use Okta.");
        Find("okta", Page("one", "Use Okta."), page with { Sections = [page.Sections[0], page.Sections[0]] })[0].ShouldBe("several");
    }

    [Theory]
    [InlineData("changelog")]
    [InlineData("adr-0001-upgrades")]
    public void History_ranks_below_the_manual(string name) =>
        Find("upgrade", Page(name, "Upgrade first.", heading: "Upgrade"), Page("guide", "Upgrade one node at a time."))
            .ShouldBe(["guide", name]);

    [Fact]
    public void Changelog_ranks_below_the_pages_for_contributors() =>
        Find("upgrade", Page("changelog", "Upgrade, upgrade.", heading: "Upgrade"), Page("testing", "Upgrade a node.", heading: "Upgrade"),
            Page("guide", "Upgrade one node.")).ShouldBe(["guide", "testing", "changelog"]);

    [Fact]
    public void Task_page_ranks_above_the_reference() =>
        Find("okta", Page("reference", "Use Okta.") with { IsReference = true }, Page("task", "Use Okta.")).ShouldBe(["task", "reference"]);

    [Fact]
    public void Heading_with_the_whole_query_ranks_above_one_with_its_words()
    {
        var command = Page("command", "Text.", heading: "approvals key create") with { IsReference = true };
        Find("key create", Page("task", "Text.", heading: "Create a key"), command).ShouldBe(["command", "task"]);
    }

    [Fact]
    public void One_page_does_not_take_all_of_the_first_results()
    {
        var page = Page("several", "Use Okta.");
        var several = page with { Sections = [page.Sections[0], page.Sections[0], page.Sections[0]] };
        Find("okta", several, Page("one", "Use Okta.")).Take(3).ShouldContain("one", StringComparer.Ordinal);
    }

    [Fact]
    public void Excerpt_is_short_and_marks_the_matches()
    {
        var filler = string.Concat(Enumerable.Repeat("Nothing to see here. ", 50));
        using var search = new GuideSearch([Page("page", $"{filler}The standby retries. {filler}")]);
        var excerpt = search.Find("retry standby").Hits.ShouldHaveSingleItem().Excerpt;
        excerpt.Where((_, index) => index % 2 == 1).ShouldBe(["standby", "retries"]);
        string.Concat(excerpt).Length.ShouldBeInRange(50, 230);
    }

    [Theory]
    [InlineData("")]
    [InlineData("how do I")]
    [InlineData("\"\" \"x")]
    [InlineData("*** -- ^^ (( ))")]
    [InlineData("title:x NOT NEAR(x")]
    [InlineData("xx\0yy")]
    public void Query_syntax_and_stop_words_find_nothing(string query) => Find(query, Page("page", "How do I vote?")).ShouldBeEmpty();

    [Fact]
    public void Query_that_is_truncated_inside_a_character_still_works() =>
        Find("vote".PadRight(GuideSearch.MaxQuery - 2) + "x😀", Page("page", "How do I vote?")).ShouldBe(["page"]);

    /// <summary>Adds unrelated pages, because BM25 gives no weight to a word that half of all sections contain.</summary>
    private static List<string> Find(string query, params GuidePage[] pages)
    {
        using var search = new GuideSearch([.. pages, .. Enumerable.Range(0, 20).Select(number => Page($"filler-{number}", "Unrelated filler text."))]);
        return [.. search.Find(query).Hits.Select(hit => hit.Page.Name)];
    }

    private static GuidePage Page(string name, string text, string title = "Page", string heading = "Section") =>
        new() { Name = name, Title = title, Summary = "", Rendered = new(""), Sections = [new GuideSection("section", 1, heading, text)] };
}
