using System.Net;
using System.Text.RegularExpressions;
using Approvals.Host.Tests.Deploy;
using Approvals.Host.Tests.Support.Browsers;
using Approvals.Host.Tests.Support.Services;
using Approvals.Http.Addresses;
using Approvals.Http.Errors;
using Approvals.Storage;
using Approvals.Testing;
using Approvals.Web.Guide;

namespace Approvals.Host.Tests.Guide;

/// <summary>The documentation as the service shows it.</summary>
[Collection(WithBrowserTestHost.Name)]
[Trait("Tier", "CI")]
public sealed partial class GuideTests(SharedBrowserTestHost shared)
{
    private const string Root = "/docs/guide";

    private static readonly GuideLibrary Library = new(new Links(null, () => []));

    [Fact]
    public async Task Every_document_can_be_read_without_signing_in()
    {
        using var visitor = shared.Site.Visitor();
        var contents = await visitor.GetAsync(Root);
        contents.Status.ShouldBe(200);
        var folder = Repository.PathOf("docs");
        foreach (var file in Directory.GetFiles(folder, "*.md", SearchOption.AllDirectories))
        {
            var prefix = Path.GetFileName(Path.GetDirectoryName(file)) == "adr" ? "adr-" : "";
            var address = $"{Root}/{prefix}{Path.GetFileNameWithoutExtension(file)}";
            contents.Text.ShouldContain($"href=\"{address}\"");
            var title = FirstHeading().Match(await File.ReadAllTextAsync(file)).Groups["title"].Value;
            var page = await visitor.GetAsync(address);
            page.Status.ShouldBe(200, address);
            WebUtility.HtmlDecode(Tag().Replace(page.Text, "")).ShouldContain(title.Replace("`", "", StringComparison.Ordinal));
        }
    }

    [Fact]
    public void Reading_a_page_renders_no_other_page()
    {
        using var library = new GuideLibrary(new Links(null, () => []));

        library.Find("user-guide")!.Html.ShouldContain("<h1");

        library.Groups.SelectMany(group => group.Pages).Count(page => page.Rendered.IsValueCreated).ShouldBe(1);
    }

    /// <summary>A link that is right here is right on GitHub too, because it is written relative to the file and leads to the same anchor.</summary>
    [Fact]
    public async Task Links_lead_to_pages_headings_and_pictures_that_exist()
    {
        using var visitor = shared.Site.Visitor();
        var pages = new Dictionary<string, BrowserResponse>(StringComparer.Ordinal);
        var (links, faults) = (0, new List<string>());
        foreach (var from in Library.Groups.SelectMany(group => group.Pages).Select(page => $"{Root}/{page.Name}").Prepend(Root))
        {
            foreach (var link in Address().Matches((await ReadAsync(from)).Text).Select(match => WebUtility.HtmlDecode(match.Groups["address"].Value)).Where(link => !link.Contains("://", StringComparison.Ordinal)))
            {
                links++;
                var parts = link.Split('#');
                var target = await ReadAsync(parts[0].Length == 0 ? from : parts[0]);
                if (target.Status is not (200 or 301 or 302) || (parts.Length > 1 && !target.Text.Contains($" id=\"{Uri.UnescapeDataString(parts[1])}\"", StringComparison.Ordinal)))
                    faults.Add($"{from} links to {link}");
            }
        }

        faults.Distinct(StringComparer.Ordinal).ShouldBeEmpty();
        links.ShouldBeGreaterThan(1_000);

        async Task<BrowserResponse> ReadAsync(string path) => pages.TryGetValue(path, out var known) ? known : pages[path] = await visitor.GetAsync(path);
    }

    [Fact]
    public async Task Links_that_the_server_and_the_clients_print_lead_to_pages_and_headings_that_exist()
    {
        using var visitor = shared.Site.Visitor();
        var sources = await Tool.RunAsync("git", "-C", Repository.PathOf(""), "grep", "-Ih", Root, "src", "clients", "samples", "deploy");
        var apiDescription = (await visitor.GetAsync("/openapi/v1.json")).Text;

        foreach (var text in new[] { sources, apiDescription })
        {
            var links = PrintedLink().Matches(text).DistinctBy(link => link.Value, StringComparer.Ordinal).ToList();
            links.Count.ShouldBeGreaterThan(10);
            links.Where(link => !Exists(link.Groups["page"].Value, link.Groups["anchor"].Value)).ShouldBeEmpty();
        }

        static bool Exists(string name, string anchor) =>
            Library.Find(name) is { } page && (anchor.Length == 0 || page.Html.Contains($" id=\"{anchor}\"", StringComparison.Ordinal));
    }

    [Fact]
    public void Headings_have_the_anchors_that_GitHub_gives_them()
    {
        var page = Library.Find("command-line")!;
        page.Sections.Select(section => section.Anchor).ShouldBeSubsetOf(new MarkdownPage("docs/reference/command-line.md").Anchors);
        page.Sections.ShouldContain(section => section.Anchor == "approvals-group-add");
        Library.Find("settings")!.Sections.ShouldContain(section => section.Anchor == "rate-limits-connections-and-proxies");
        Library.Find("metrics-reference")!.Sections.ShouldContain(section => section.Anchor == "net-runtime-metrics");
    }

    [Fact]
    public async Task Error_codes_need_no_credentials_and_every_problem_type_has_one_anchor()
    {
        using var visitor = shared.Site.Visitor();
        var page = await visitor.GetAsync("/docs/errors");
        page.Status.ShouldBe(200);
        foreach (var kind in ErrorKind.All)
            page.Text.Split($"<tr id=\"{kind.Code}\"").Length.ShouldBe(2, kind.Code);
    }

    [Fact]
    public async Task Pictures_may_be_cached_for_ever_and_have_a_twin_for_the_dark_theme()
    {
        using var visitor = shared.Site.Visitor();
        var page = await visitor.GetAsync(Root + "/user-guide");
        var picture = Picture().Match(page.Text);
        picture.Success.ShouldBeTrue();
        foreach (var address in new[] { picture.Groups["light"].Value, picture.Groups["dark"].Value })
        {
            var answer = await visitor.GetAsync(address);
            answer.Status.ShouldBe(200, address);
            answer.Header("Content-Type").ShouldBe("image/png");
            answer.Header("Cache-Control").ShouldBe("public, max-age=31536000, immutable");
        }

        (await visitor.GetAsync($"{Root}/images/inbox-desktop-light.png")).Status.ShouldBe(404);
    }

    [Fact]
    public async Task Drawing_is_sent_with_a_policy_that_allows_its_own_styles_and_no_scripts()
    {
        using var visitor = shared.Site.Visitor();
        var address = Drawing().Match((await visitor.GetAsync(Root + "/concepts")).Text).Groups["address"].Value;
        var answer = await visitor.GetAsync(address);
        answer.Status.ShouldBe(200, address);
        answer.Header("Content-Type").ShouldBe("image/svg+xml");
        answer.Header("Content-Security-Policy").ShouldBe("default-src 'none'; style-src 'unsafe-inline'");
        answer.Text.ShouldContain("prefers-color-scheme: dark");
    }

    [Theory]
    [InlineData("/nowhere")]
    [InlineData("/..%2f..%2fappsettings.json")]
    [InlineData("/docs%2Fapi.md")]
    public async Task Unknown_page_is_404_with_the_table_of_contents(string path)
    {
        using var visitor = shared.Site.Visitor();
        var page = await visitor.GetAsync(Root + path);
        page.Status.ShouldBe(404);
        page.Text.ShouldContain("Page not found");
        page.Text.ShouldContain($"href=\"{Root}/user-guide\"");
    }

    [Fact]
    public async Task Metrics_reference_is_readable_when_metrics_have_a_dedicated_port()
    {
        await using var service = new Service(DatabaseOptions.Sqlite, null, ("Metrics:Port", "9090"));
        var page = Library.Groups.SelectMany(group => group.Pages).Single(page => page.Name == "metrics-reference");
        (await service.Client.GetStringAsync($"{Root}/{page.Name}")).ShouldContain("approvals_pending");
    }

    [Fact]
    public void Markers_of_generated_tables_are_not_shown()
    {
        Repository.Read("docs/reference/settings.md").ShouldContain("<!-- generated: ");
        var page = Library.Find("settings")!;
        page.Html.ShouldContain("<table>");
        page.Html.ShouldNotContain("<!--");
        page.Sections.ShouldAllBe(section => !section.Text.Contains("end generated"));
    }

    [Theory]
    [InlineData("troubleshooting", "troubleshooting")]
    [InlineData("How do I rotate an API key?", "api-keys")]
    [InlineData("single sign-on with Okta", "sso")]
    [InlineData("retry a webhook", "webhooks")]
    [InlineData("rolling upgrade", "upgrade")]
    [InlineData("handle a GDPR request", "privacy")]
    [InlineData("pagination", "api")]
    [InlineData("approvals key create", "command-line")]
    [InlineData("what is the maximum size of a request body", "api")]
    [InlineData("Cluster:Remoting:PublicPort", "settings")]
    public void Search_puts_the_page_that_answers_a_question_first(string question, string page) => Library.Search(question).Hits[0].Page.Name.ShouldBe(page);

    [Fact]
    public void Search_puts_both_Okta_guides_first() =>
        Library.Search("set up Okta").Hits.Take(2).Select(hit => hit.Page.Name).ShouldBe(["sso", "groups"], ignoreOrder: true);

    [Fact]
    public async Task Search_shows_what_was_looked_for_as_text()
    {
        using var visitor = shared.Site.Visitor();
        var none = await visitor.GetAsync($"{Root}?q=%3Cscript%3Exyz");
        none.Status.ShouldBe(200);
        none.Text.ShouldContain("No results");
        none.Text.ShouldNotContain("<script>xyz");
        var some = await visitor.GetAsync($"{Root}?q=idempotency-key");
        some.Text.ShouldContain("<mark>Idempotency-Key</mark>");
        (await visitor.GetAsync($"{Root}?q=%20")).Text.ShouldContain(">Documentation</h1>");
    }

    [GeneratedRegex("^# (?<title>.+)$", RegexOptions.ExplicitCapture | RegexOptions.Multiline, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex FirstHeading();

    [GeneratedRegex("<[^>]+>", RegexOptions.None, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Tag();

    [GeneratedRegex("\\s(href|src|srcset)=\"(?<address>[^\"]*)\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Address();

    [GeneratedRegex("<img src=\"(?<address>[^\"]+\\.svg)\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Drawing();

    [GeneratedRegex("<picture><source media=\"\\(prefers-color-scheme: dark\\)\" srcset=\"(?<dark>[^\"]+-dark\\.[^\"]+)\"><img src=\"(?<light>[^\"]+-light\\.[^\"]+)\"", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex Picture();

    [GeneratedRegex(Root + "/(?<page>[a-z0-9-]+)(#(?<anchor>[a-z0-9-]+))?", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 60_000)]
    private static partial Regex PrintedLink();
}
